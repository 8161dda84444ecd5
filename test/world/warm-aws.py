"""The real AWS CLI, without the second that it takes to import itself at each start.

`warm-aws.py SOCKET` imports it once and listens. `warm-aws.py SOCKET ARGUMENTS...` has a fork of that process run
the command, with the caller's environment and streams, and ends with its status.
"""

import json
import os
import socket
import sys

address, *arguments = sys.argv[1:]


def call():
    with socket.socket(socket.AF_UNIX) as server:
        server.connect(address)
        socket.send_fds(server, [b"."], [0, 1, 2])
        server.sendall(json.dumps([arguments, dict(os.environ)]).encode() + b"\n")
        sys.exit(int(server.recv(8) or 255))


def listen():
    import gc
    import socketserver

    from awscli import clidriver, handlers  # noqa: F401

    class Command(socketserver.StreamRequestHandler):
        def handle(self):
            for number, stream in enumerate(socket.recv_fds(self.request, 1, 3)[1]):
                os.dup2(stream, number)
            sys.argv[1:], environment = json.loads(self.rfile.readline())
            # The CLI has noted where its own data is.
            environment["AWS_DATA_PATH"] = os.environ["AWS_DATA_PATH"]
            os.environ.clear()
            os.environ.update(environment)
            status = clidriver.main()
            sys.stdout.flush()
            self.wfile.write(b"%d" % status)

    class Server(socketserver.ForkingMixIn, socketserver.UnixStreamServer):
        pass

    gc.disable()
    server = Server(address, Command)
    print(sys.executable, flush=True)
    server.serve_forever()


call() if arguments else listen()
