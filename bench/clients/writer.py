"""`writer.py redis-py <program|defaults>`: the Python writer that test/clients/multi-db/writer.ts describes."""

import itertools
import json
import logging
import os
import socket
import sys
import threading
import time

from redis.multidb.client import MultiDBClient
from redis.multidb.config import DatabaseConfig, MultiDbConfig

sys.path.insert(0, "docs/clients/multi-db")
from redis_py import connect


def connect_with_defaults(members, username, password):
    options = dict(ssl=True, username=username, password=password, socket_connect_timeout=1, socket_timeout=1)
    databases = [
        DatabaseConfig(weight=weight, client_kwargs=dict(options, host=host, port=port))
        for weight, (host, port) in zip((1.0, 0.5), members.values())
    ]
    return MultiDBClient(MultiDbConfig(databases))


def end_with_input():
    sys.stdin.read()
    os._exit(0)


def now():
    return round(time.time() * 1000)


logging.disable()
threading.Thread(target=end_with_input, daemon=True).start()
hosts, resolve = json.loads(os.environ.get("SANDBOX_HOSTS", "{}")), socket.getaddrinfo
socket.getaddrinfo = lambda host, *rest, **more: resolve(hosts.get(host, host), *rest, **more)

members = {}
for member in os.environ["CACHE_MEMBERS"].split(","):
    region, address = member.split("=")
    host, port = address.split(":")
    members[region] = (host, int(port))
open_client = connect if sys.argv[2] == "program" else connect_with_defaults
client = open_client(members, os.environ["CACHE_USER"], os.environ["CACHE_PASSWORD"])

for number in itertools.count(1):
    result = {"key": f"{os.environ['WRITER_NAME']}:{number}", "sentAt": now()}
    try:
        client.incr(result["key"])
    except Exception as error:
        result["error"] = repr(error)
    print(json.dumps({**result, "at": now()}), flush=True)
    time.sleep(0.1)
