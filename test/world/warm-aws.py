"""The real AWS CLI, without the second that it takes to import itself at each start.

`warm-aws.py SOCKET` imports it once, and listens until its parent ends. `warm-aws.py SOCKET ARGUMENTS...` has a fork of
that process run the command, with the caller's environment and streams, and ends with its status.
"""

import marshal
import os
import socket
import sys

address, *arguments = sys.argv[1:]


def call():
    with socket.socket(socket.AF_UNIX) as server:
        server.connect(address)
        socket.send_fds(server, [b"."], [0, 1, 2])
        server.sendall(marshal.dumps([arguments, dict(os.environ)]))
        sys.exit(int(server.recv(8) or 255))


def loaded_driver():
    """The CLI with the descriptions of the services that the runbook calls most. Each fork uses its copy once."""
    from awscli import clidriver

    driver = clidriver.create_clidriver()
    driver.session.get_available_services()
    loader = driver.session.get_component("data_loader")
    loader.load_data_with_path("endpoints")
    for service in ("elasticache", "ssm"):
        for kind in ("service-2", "paginators-1", "waiters-2", "endpoint-rule-set-1"):
            loader.load_service_model(service, kind)
    return driver


def listen():
    import gc
    import socketserver

    parent = os.getppid()
    gc.disable()
    driver = loaded_driver()

    class Command(socketserver.StreamRequestHandler):
        def handle(self):
            for number, stream in enumerate(socket.recv_fds(self.request, 1, 3)[1]):
                os.dup2(stream, number)
            sys.argv[1:], environment = marshal.load(self.rfile)
            # The CLI has recorded the location of its own data.
            environment["AWS_DATA_PATH"] = os.environ["AWS_DATA_PATH"]
            os.environ.clear()
            os.environ.update(environment)
            status = driver.main()
            sys.stdout.flush()
            self.wfile.write(b"%d" % status)

    class Server(socketserver.ForkingMixIn, socketserver.UnixStreamServer):
        def service_actions(self):
            super().service_actions()
            if os.getppid() != parent:
                sys.exit()

    server = Server(address, Command)
    print(sys.executable, flush=True)
    server.serve_forever()


call() if arguments else listen()
