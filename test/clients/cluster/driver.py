"""The equivalent of driver.mjs for docs/clients/cluster/redis_py.py."""

import json
import os
import socket
import sys
import threading

from redis_py import Cache

hosts = json.loads(os.environ["SANDBOX_HOSTS"])
resolve = socket.getaddrinfo
socket.getaddrinfo = lambda host, *rest, **more: resolve(hosts[host], *rest, **more)
state = {}


def connect(given):
    state["cache"] = Cache(
        {region: (at["host"], at["port"]) for region, at in given["members"].items()},
        key_timeout=given["timeoutMs"] / 1000,
        username=given["username"],
        password=given["password"],
        ssl=True,
        ssl_ca_certs=given.get("caFile"),
        decode_responses=True,
        socket_timeout=600,
        socket_connect_timeout=600,
    )


def client():
    return state["cache"].client()


actions = {
    "connect": connect,
    "get": lambda key: client().get(f"shop:{key}"),
    "incr": lambda key: client().incr(f"shop:{key}"),
    "pipeline": lambda key: client().pipeline().incr(f"shop:{key}").execute(),
    "pop": lambda key: client().blpop(f"shop:{key}", 0),
    "keep": lambda _: state.update(kept=client()),
    "incrWithKept": lambda key: state["kept"].incr(f"shop:{key}"),
    "close": lambda _: state["cache"].close(),
}


def run(number, action, argument):
    try:
        result = {"value": actions[action](argument)}
    except Exception as error:
        result = {"error": f"{type(error).__name__}: {error}"}
    os.write(1, f"{json.dumps({'id': number, **result})}\n".encode())


for line in sys.stdin:
    threading.Thread(target=run, args=json.loads(line)).start()
# As in Node, the process exits only if the wrapper has left nothing running.
for thread in threading.enumerate():
    if thread is not threading.current_thread():
        thread.join()
