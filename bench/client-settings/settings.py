"""The redis-py cluster settings from docs/clients.md. Increments a new key ten times a second until its input is closed."""

import itertools
import json
import os
import socket
import sys
import threading
import time

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

# Trust the benchmark's CA. All its cluster nodes share one address.
os.environ["SSL_CERT_FILE"] = os.environ["CACHE_CA_FILE"]
resolve = socket.getaddrinfo
socket.getaddrinfo = lambda _host, *rest, **options: resolve("127.0.0.1", *rest, **options)


def connect():
    return redis.RedisCluster(
        host=os.environ["CACHE_HOST"],
        port=int(os.environ["CACHE_PORT"]),
        username=os.environ["CACHE_USER"],
        password=os.environ["CACHE_PASSWORD"],
        ssl=True,
        ssl_check_hostname=True,
        socket_connect_timeout=1,
        socket_timeout=1,
        retry=Retry(NoBackoff(), 0),
    )


def write(name):
    client = None
    for n in itertools.count(1):
        line = {"key": f"{{bench}}{name}:{n}", "sentAt": time.time() * 1000}
        try:
            client = client or connect()
            client.incr(line["key"])
        except Exception as error:
            line["error"] = str(error)
        print(json.dumps(line | {"at": time.time() * 1000}), flush=True)
        time.sleep(0.1)


threading.Thread(target=write, args=sys.argv[1:], daemon=True).start()
sys.stdin.read()
os._exit(0)
