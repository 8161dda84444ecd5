"""`python3 writer.py <folder> <module>`: the equivalent of writer.mjs for the Python programs in docs/clients."""
import importlib
import json
import os
import socket
import sys
import time

hosts = json.loads(os.environ["SANDBOX_HOSTS"])
resolve = socket.getaddrinfo
socket.getaddrinfo = lambda host, *rest, **more: resolve(hosts.get(host, host), *rest, **more)

folder, name = sys.argv[1:]
sys.path.insert(0, folder)
program = importlib.import_module(name)
number = 0
while True:
    number += 1
    key, result = f"{name}:{number}", {}
    try:
        program.send("SET", key, number, "PX", 600000)
    except Exception as error:
        result = {"error": str(error)}
    print(json.dumps({"key": key, "at": round(time.time() * 1000), **result}), flush=True)
    time.sleep(0.1)
