// The go-redis settings from docs/clients.md. Each argument selects a client, which increments a new key ten times a
// second and prints each result. The program exits when its input is closed.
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
	"sync"
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"
)

func main() {
	logging.Disable()
	useBenchNetwork()
	for _, name := range os.Args[1:] {
		go write(name, connect(name))
	}
	io.Copy(io.Discard, os.Stdin)
}

// useBenchNetwork trusts the benchmark's CA and resolves names with its name server.
func useBenchNetwork() {
	pem, err := os.ReadFile(os.Getenv("CACHE_CA_FILE"))
	if err != nil {
		log.Fatal(err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(pem)
	x509.SetFallbackRoots(roots)
	net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		return net.Dial("udp", os.Getenv("NAME_SERVER"))
	}}
}

func connect(name string) redis.UniversalClient {
	options := redis.UniversalOptions{
		Addrs:         []string{net.JoinHostPort(os.Getenv("CACHE_HOST"), os.Getenv("CACHE_PORT"))},
		TLSConfig:     &tls.Config{},
		Username:      os.Getenv("CACHE_USER"),
		Password:      os.Getenv("CACHE_PASSWORD"),
		DialTimeout:   time.Second,
		ReadTimeout:   time.Second,
		MaxRetries:    -1,
		DialerRetries: 1,
	}
	switch name {
	case "go-redis":
		return redis.NewClient(options.Simple())
	case "go-redis cluster":
		cluster := options.Cluster()
		cluster.MaxRedirects = -1
		cluster.ClusterStateReloadInterval = time.Second
		return redis.NewClusterClient(cluster)
	case "go-redis cluster, as if plain":
		return redis.NewClusterClient(options.Cluster())
	}
	panic("there is no client called " + name)
}

func write(name string, client redis.UniversalClient) {
	ctx := context.Background()
	// A busy application has several open connections, on which a command can be retried.
	var filling sync.WaitGroup
	for range 4 {
		filling.Go(func() { client.Do(ctx, "BLPOP", "{bench}nothing", "0.3") })
	}
	filling.Wait()
	for n := 1; ; n++ {
		key := fmt.Sprintf("{bench}%s:%d", name, n)
		line := map[string]any{"key": key, "sentAt": time.Now().UnixMilli()}
		if err := client.Incr(ctx, key).Err(); err != nil {
			line["error"] = err.Error()
		}
		line["at"] = time.Now().UnixMilli()
		json.NewEncoder(os.Stdout).Encode(line)
		time.Sleep(100 * time.Millisecond)
	}
}
