// `writer go-redis <program|defaults>`: the Go writer that test/clients/multi-db/writer.ts describes.
//
//go:debug x509usefallbackroots=1
package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"strings"
	"time"

	"example.com/cache"
	"github.com/redis/go-redis/v9"
)

type increment struct {
	Key    string `json:"key"`
	SentAt int64  `json:"sentAt"`
	At     int64  `json:"at"`
	Error  string `json:"error,omitempty"`
}

func connect(ctx context.Context) (*redis.MultiDBClient, error) {
	username, password := os.Getenv("CACHE_USER"), os.Getenv("CACHE_PASSWORD")
	members := map[string]string{}
	var defaults redis.MultiDBOptions
	for index, member := range strings.Split(os.Getenv("CACHE_MEMBERS"), ",") {
		region, addr, _ := strings.Cut(member, "=")
		members[region] = addr
		defaults.Clients = append(defaults.Clients, redis.MultiDBClientConfig{
			Weight: 1 / float64(index+1),
			Options: &redis.Options{
				Addr: addr, TLSConfig: &tls.Config{}, Username: username, Password: password,
				DialTimeout: time.Second, ReadTimeout: time.Second,
			},
		})
	}
	if os.Args[2] == "program" {
		return cache.Connect(ctx, members, username, password)
	}
	return redis.NewMultiDBClient(ctx, &defaults)
}

// useSandbox makes the process trust the sandbox's CA and query only the sandbox's name server.
func useSandbox() {
	authority, err := os.ReadFile(os.Getenv("CACHE_CA_FILE"))
	if err != nil {
		log.Fatal(err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(authority)
	x509.SetFallbackRoots(roots)
	if server := os.Getenv("SANDBOX_DNS"); server != "" {
		dial := func(context.Context, string, string) (net.Conn, error) { return net.Dial("udp", server) }
		net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: dial}
	}
}

func main() {
	go func() {
		io.Copy(io.Discard, os.Stdin)
		os.Exit(0)
	}()
	useSandbox()
	ctx := context.Background()
	var client *redis.MultiDBClient
	for number := 1; ; number++ {
		var err error
		if client == nil {
			client, err = connect(ctx)
		}
		result := increment{Key: fmt.Sprintf("%s:%d", os.Getenv("WRITER_NAME"), number), SentAt: time.Now().UnixMilli()}
		if err == nil {
			err = client.Incr(ctx, result.Key).Err()
		}
		if err != nil {
			result.Error = err.Error()
		}
		result.At = time.Now().UnixMilli()
		json.NewEncoder(os.Stdout).Encode(result)
		time.Sleep(100 * time.Millisecond)
	}
}
