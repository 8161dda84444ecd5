"""What MiniStack needs to run our functions and workflows with IAM enforced. Each patch says what AWS does.

The patches replace private names, so script/try-export pins the version. None of them changes a template or a bundle.
"""

import functools
import json
import re
import threading
import time
from pathlib import Path

from ministack import app
from ministack.core import iam_actions, iam_evaluator, lambda_runtime, router
from ministack.services import cloudwatch, eventbridge, lambda_svc, s3, stepfunctions
from ministack.services.cloudformation import helpers, provisioners


def around(module, name):
    """Replaces a function of MiniStack with one that gets the original as its first argument."""
    return lambda wrapper: setattr(module, name, functools.partial(wrapper, getattr(module, name)))


def now():
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())


# Endpoints

# Our templates tell the SDK to ignore AWS_ENDPOINT_URL. Without this variable, it sends every call to loopback.
lambda_runtime._RESERVED_RUNTIME_ENV_VARS.add("AWS_IGNORE_CONFIGURED_ENDPOINT_URLS")


async def only_authorise(*_request):
    """MiniStack has no Global Datastore. It authorises an ElastiCache call, and running/caches.ts answers it."""
    return 204, {}, b""


app.SERVICE_HANDLERS["elasticache"] = only_authorise


# IAM. No other patch in this file changes whether a call is allowed.

ELASTICACHE_RESOURCES = {
    "FailoverGlobalReplicationGroup": ("globalreplicationgroup", "GlobalReplicationGroupId"),
    "CopySnapshot": ("snapshot", "SourceSnapshotName"),
    "DeleteSnapshot": ("snapshot", "SnapshotName"),
    "DescribeSnapshots": ("snapshot", "SnapshotName"),
}


@around(iam_actions, "extract_resource_arn")
def find_resource(original, service, method, path, headers, body, query, region, account):
    """AWS authorises these calls against the resources that they name, and MiniStack against "*".

    https://docs.aws.amazon.com/service-authorization/latest/reference/list_awssystemsmanager.html
    https://docs.aws.amazon.com/service-authorization/latest/reference/list_amazonelasticache.html
    """
    if headers.get("x-amz-target") == "AmazonSSM.GetParameters":
        # A parameter's ARN has no version, even if the call asks for one.
        names = [name.split(":")[0] for name in json.loads(body)["Names"]]
        arns = [f"arn:aws:ssm:{region}:{account}:parameter{name}" for name in names]
        key = router.extract_access_key_id(headers, query)
        denied = [arn for arn in arns if iam_evaluator.enforce(key, "ssm:GetParameters", service, region, arn)]
        return (denied or arns)[0]
    if service == "elasticache" and helpers._p(query, "Action") == "ListTagsForResource":
        return helpers._p(query, "ResourceName")
    kind, member = ELASTICACHE_RESOURCES.get(helpers._p(query, "Action"), (None, None))
    if service == "elasticache" and kind and (name := helpers._p(query, member)):
        return f"arn:aws:elasticache:{'' if kind == 'globalreplicationgroup' else region}:{account}:{kind}:{name}"
    return original(service, method, path, headers, body, query, region, account)


state_machine_by_token = {}


@around(iam_actions, "extract_resource_arn")
def find_state_machine(original, service, method, path, headers, body, *rest):
    """AWS authorises the response to a task token against the state machine that waits for it.

    The IAM reference lists no resource type. But the CDK's documentation of grantTaskResponse does, and so does a
    denial that was recorded in AWS: https://github.com/NOAA-OWP/hydrovis/issues/837
    """
    if headers.get("x-amz-target", "").startswith("AWSStepFunctions.SendTask"):
        return state_machine_by_token.get(json.loads(body)["taskToken"], "*")
    return original(service, method, path, headers, body, *rest)


@around(iam_actions, "extract_iam_action")
def find_action(original, *request):
    """IAM has no action for a batch of messages.

    https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-batch-api.html
    """
    action = original(*request)
    return "sqs:SendMessage" if action == "sqs:SendMessageBatch" else action


@around(iam_actions, "_lambda_action")
def check_account_settings(original, method, path):
    """AWS requires a permission for this call, which MiniStack allows to anyone."""
    return "GetAccountSettings" if path.rstrip("/").endswith("/account-settings") else original(method, path)


# CloudFormation


def create_composite_alarm(_logical_id, properties, *_):
    """MiniStack has composite alarms in its API, but not in CloudFormation."""
    status, _, body = cloudwatch._put_composite_alarm({}, properties, False, True)
    if status != 200:
        raise ValueError(body)
    name = properties["AlarmName"]
    return name, {"Arn": cloudwatch._composite_alarms[name]["AlarmArn"]}


provisioners._RESOURCE_HANDLERS["AWS::CloudWatch::CompositeAlarm"] = {"create": create_composite_alarm}


@around(provisioners, "_s3_apply_configurations")
def apply_replication(original, bucket, properties, *rest):
    """MiniStack replicates objects, but its CloudFormation drops a bucket's replication rules."""
    original(bucket, properties, *rest)
    if "ReplicationConfiguration" in properties:
        s3._bucket_replication[bucket] = properties["ReplicationConfiguration"]


# Step Functions


@around(stepfunctions, "_resolve_path")
def resolve_slice(original, path, data):
    """AWS supports a path such as $.branches[0:2], for which MiniStack returns null.

    https://docs.aws.amazon.com/step-functions/latest/dg/input-output-inputpath-params.html
    """
    match = re.fullmatch(r"(.*)\[(\d+):(\d+)\]", path or "")
    return original(match[1], data)[int(match[2]) : int(match[3])] if match else original(path, data)


def find_missing_field(path, data):
    """Follows the path as far as it consists of fields, and returns the first one that the data lacks."""
    for kind, name in stepfunctions._parse_jsonpath_tokens(path) or []:
        if kind != "field":
            break
        if not isinstance(data, dict) or name not in data:
            return name
        data = data[name]


@around(stepfunctions, "_resolve_path")
def require_fields(original, path, data):
    """AWS fails an execution that reads a missing field. MiniStack returns null, so a misspelt path would pass.

    https://github.com/floci-io/floci/issues/2521 has the response of Step Functions Local.
    """
    if path and (name := find_missing_field(path, data)):
        raise stepfunctions._ExecutionError("States.Runtime", f"the input has no field {name} for the path {path}")
    return original(path, data)


@around(stepfunctions, "_evaluate_rule")
def allow_missing_variable(original, rule, data, *context):
    """IsPresent is the only comparison whose variable may be missing."""
    if "IsPresent" in rule and find_missing_field(rule["Variable"], data):
        return not rule["IsPresent"]
    return original(rule, data, *context)


@around(stepfunctions, "_error_matches")
def never_catch_runtime_error(original, names, error):
    """No Retry or Catch handles States.Runtime.

    https://docs.aws.amazon.com/step-functions/latest/dg/concepts-error-handling.html
    """
    return error != "States.Runtime" and original(names, error)


scheduled = threading.local()


@around(stepfunctions, "_add_event")
def remember_task(original, execution, kind, details=None):
    if kind == "TaskScheduled":
        scheduled.execution, scheduled.details = execution, details["taskScheduledEventDetails"]
    return original(execution, kind, details)


@around(stepfunctions, "_invoke_with_callback")
def record_parameters(original, resource, parameters, token, *rest):
    """AWS records a task's parameters in the history, which is where `gdf approve` finds the token."""
    scheduled.details.update(resource=resource.rsplit(":", 1)[-1], parameters=json.dumps(parameters))
    state_machine_by_token[token] = scheduled.execution["stateMachineArn"]
    return original(resource, parameters, token, *rest)


# Lambda

lambda_runtime._NODEJS_WORKER_SCRIPT = lambda_runtime._NODEJS_WORKER_SCRIPT.replace(
    "String(err.message || err)", "`<${err.name}> ${err.message}`"
)


@around(lambda_svc, "_execute_function_warm")
def keep_error_name(original, *arguments):
    """Lambda reports an error's name, which Retry and Catch match. MiniStack names all Runtime.HandlerError."""
    result = original(*arguments)
    if result.get("error") and (named := re.match(r"<([\w.]+)> (.*)", result["body"]["errorMessage"], re.S)):
        result["body"] = {"errorType": named[1], "errorMessage": named[2]}
    return result


@around(lambda_svc, "_execute_function_warm")
def log_errors(original, *arguments):
    """This changes no response. running/evidence.ts prints the file if a step fails."""
    result = original(*arguments)
    if result.get("error"):
        with (Path.home() / "function-errors.log").open("a") as log:
            print("function error:", json.dumps(result["body"])[:400], file=log)
    return result


@around(eventbridge, "_invoke_target")
def fill_in_time(original, target, *rest):
    """EventBridge Scheduler replaces this placeholder in a target's input."""
    if "Input" in target:
        target = {**target, "Input": target["Input"].replace("<aws.scheduler.scheduled-time>", now())}
    return original(target, *rest)


# CloudWatch


@around(lambda_svc, "_execute_function_warm")
def record_embedded_metrics(original, *arguments):
    """CloudWatch extracts the metrics in a function's log, and its alarms see them."""
    result = original(*arguments)
    for line in map(json.loads, re.findall(r'^\{"_aws".*', result.get("log", ""), re.M)):
        for group in line["_aws"]["CloudWatchMetrics"]:
            for names in group["Dimensions"]:
                dimensions = {name: line[name] for name in names}
                for metric in group["Metrics"]:
                    cloudwatch.record_metric(group["Namespace"], metric["Name"], line[metric["Name"]], "None", dimensions)
    cloudwatch._evaluate_all_alarms()
    return result


@around(cloudwatch, "_get_metric_data")
def scan_by_time(original, query, request, *protocol):
    """GetMetricData returns the newest values first, unless ScanBy says otherwise. MiniStack ignores ScanBy."""
    status, headers, body = original(query, request, *protocol)
    response = json.loads(body)
    if request.get("ScanBy") != "TimestampAscending":
        for series in response["MetricDataResults"]:
            series["Timestamps"].reverse()
            series["Values"].reverse()
    return status, headers, json.dumps(response).encode()


@around(cloudwatch, "_dispatch_alarm_actions")
def invoke_alarm_functions(original, alarm, before, state, reason):
    """An alarm can invoke a function, but MiniStack's only notify topics. We wrote this event, so it proves nothing."""
    original(alarm, before, state, reason)
    for arn in alarm.get("AlarmActions", []):
        if state == "ALARM" and ":lambda:" in arn:
            _, _, _, region, account, _, name = arn.split(":")
            event = {"source": "aws.cloudwatch", "alarmArn": alarm["AlarmArn"], "accountId": account, "region": region}
            data = {"alarmName": alarm["AlarmName"], "state": {"value": state, "timestamp": now()}}
            lambda_svc.invoke_async_with_retry(lambda_svc._functions[name], {**event, "time": now(), "alarmData": data})
