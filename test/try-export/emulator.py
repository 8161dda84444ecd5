"""Runs MiniStack on 127.0.0.1 until its standard input ends, so that it never outlives its parent.

Usage: emulator.py PORT ACCOUNT [PRELOAD]

With PRELOAD, it also runs functions and enforces IAM. PRELOAD is the module that confines a function to loopback.
"""

import os
import re
import sys
import threading

_, port, account, *preload = sys.argv
node_options = f"--import {preload[0]}" if preload else None
del sys.argv[1:]
os.environ.update(
    BIND_HOST="127.0.0.1",
    GATEWAY_PORT=port,
    MINISTACK_ACCOUNT_ID=account,
    MINISTACK_TEST_NO_AUTOSTART="1",
    IOT_MTLS_ENABLED="0",
    SFTP_ENABLED="0",
    LOG_LEVEL="ERROR",
    **({"AUTH": "true", "NODE_OPTIONS": node_options} if preload else {}),
)
sys.dont_write_bytecode = True


def is_confined(program, _arguments, _folder, env):
    return preload and program == "node" and (env or {}).get("NODE_OPTIONS") == node_options


def stay_here(event, arguments):
    """This hook does not apply to other processes, so the only one that may start is a confined function."""
    starts_program = event in ("os.exec", "os.posix_spawn", "os.system") or (
        event == "subprocess.Popen" and not is_confined(*arguments)
    )
    leaves_loopback = event in ("socket.bind", "socket.connect") and arguments[1][0] not in ("127.0.0.1", "::1")
    if starts_program or leaves_loopback:
        raise PermissionError(f"{event} is not allowed in the emulator")


sys.addaudithook(stay_here)

from ministack import app
from ministack.core import lambda_runtime
from ministack.services import cloudformation, eventbridge, lambda_svc, scheduler, sns, stepfunctions
from ministack.services.cloudformation import helpers, provisioners

# No container on this machine is touched.
app._docker_socket_present = lambda: False

# MiniStack lacks these types. Their resources have a name but do nothing.
for kind in ("AWS::CloudWatch::CompositeAlarm", "AWS::Route53::HealthCheck", "AWS::Route53::RecordSetGroup"):
    provisioners._RESOURCE_HANDLERS[kind] = {
        "create": lambda name, *_: (name, {"Arn": name, "HealthCheckId": name}),
        "delete": lambda *_: None,
    }


state_machine = provisioners._RESOURCE_HANDLERS["AWS::StepFunctions::StateMachine"]
overwrite_state_machine = state_machine["create"]


def create_state_machine(logical_id, properties, *rest):
    """MiniStack overwrites a state machine of the same name, whereas AWS fails."""
    name = properties.get("StateMachineName")
    if f"arn:aws:states:{provisioners.get_region()}:{account}:stateMachine:{name}" in stepfunctions._state_machines:
        raise ValueError(f"{name} already exists")
    return overwrite_state_machine(logical_id, properties, *rest)


state_machine["create"] = create_state_machine


async def send_no_confirmation(*_):
    pass


subscribe = sns._subscribe


def subscribe_and_confirm(request):
    """Stands in for a pager, which confirms its subscription. MiniStack returns the ARN only for a repeated call."""
    subscribe(request)
    for subscription in (sns._topics.get(sns._p(request, "TopicArn")) or {}).get("subscriptions", []):
        if subscription["protocol"] == "https":
            subscription["confirmed"] = True
            subscription["attributes"]["PendingConfirmation"] = "false"
    return subscribe(request)


sns._send_subscription_confirmation = send_no_confirmation
sns._subscribe = subscribe_and_confirm


def like_aws(handler):
    def handle(request):
        # MiniStack looks for the bucket of a template only in the path.
        if url := helpers._p(request, "TemplateURL"):
            request["TemplateURL"] = [re.sub(r"//([^./]+)\.s3\.[^/]+", r"//s3/\1", url)]
        # https://github.com/aws/aws-cli/issues/6216
        name = helpers._p(request, "StackName")
        if (cloudformation._stacks.get(name) or {}).get("StackStatus") == "ROLLBACK_COMPLETE":
            return helpers._error("ValidationError", f"{name} is in ROLLBACK_COMPLETE state and can not be updated.")
        # MiniStack's validation reports a name conflict even for a bucket that the change set imports.
        if helpers._p(request, "ImportExistingResources") == "true":
            request["DisableValidation"] = ["true"]
        return handler(request)

    return handle


for action in ("CreateStack", "UpdateStack", "CreateChangeSet"):
    cloudformation._ACTION_HANDLERS[action] = like_aws(cloudformation._ACTION_HANDLERS[action])

if preload:
    import emulator_patches
else:
    # Nothing triggers a function.
    eventbridge.start_scheduler = scheduler.start_scheduler = lambda_svc._ensure_poller = lambda: None

threading.Thread(target=lambda: (sys.stdin.read(), lambda_runtime.reset(), os._exit(0)), daemon=True).start()
app.main()
