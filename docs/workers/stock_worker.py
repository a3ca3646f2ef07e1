"""Ships orders and keeps the stock of each item in a record. docs/guides/commands.md explains the steps.

Usage: RESTANTE_TOKEN=<token> python3 stock_worker.py <URL of the domain>
"""

import http.client
import json
import os
import re
import sys
import time
import urllib.error
import urllib.request


def main():
    if len(sys.argv) != 2 or "RESTANTE_TOKEN" not in os.environ:
        sys.exit(__doc__)
    # A missing collection or grant is NOT_FOUND too, and would later look like a missing item.
    call("/collections/stock/records?limit=1")
    while True:
        response = call("/queues/orders/receive", {"leaseSeconds": 5, "waitSeconds": 20})
        for delivery in response["deliveries"]:
            print(delivery["messageId"], process(delivery), flush=True)


def process(delivery):
    """Completes or nacks a delivery. Returns the outcome."""
    order = delivery["payload"]
    if not is_valid(order):
        return nack(delivery, "INVALID_ORDER")
    item, quantity = order["item"], order["quantity"]
    while True:
        stock = call("/collections/stock/records/" + item, expected=["NOT_FOUND"])
        if "code" in stock or stock["value"]["left"] < quantity:
            return nack(delivery, "NO_STOCK")
        command = {
            "acks": [{"queue": "orders", "token": delivery["token"]}],
            "records": [{"collection": "stock", "key": item, "ifRevision": stock["revision"],
                         "value": {"left": stock["value"]["left"] - quantity}}],
            "messages": [{"queue": "shipping", "messageId": delivery["messageId"],
                          "payload": {"item": item, "quantity": quantity}}],
        }
        response = call("/commands", command, expected=["REVISION_CONFLICT", "LEASE_EXPIRED", "STALE_LEASE"])
        outcome = response.get("code", "SHIPPED")
        # After a conflict, the lease is still valid. After a lost lease, the order is delivered again.
        if outcome != "REVISION_CONFLICT":
            return outcome


def is_valid(order):
    return (isinstance(order, dict)
            and type(order.get("item")) is str and re.fullmatch(r"[A-Za-z0-9_-]{1,128}", order["item"])
            and type(order.get("quantity")) is int and order["quantity"] > 0)


def nack(delivery, reason):
    call("/queues/orders/deliveries/nack", {"items": [{"token": delivery["token"], "reason": reason}]})
    return reason


def call(path, body=None, expected=()):
    """Repeats the same request until it has an outcome. Returns the response, or an error with an expected code."""
    request = urllib.request.Request(
        sys.argv[1] + path,
        None if body is None else json.dumps(body).encode(),
        {"Authorization": "Bearer " + os.environ["RESTANTE_TOKEN"], "Content-Type": "application/json"})
    while True:
        pause = 1
        try:
            response = send(request)
            if "code" not in response or response["code"] in expected:
                return response
            if not response["retryable"]:
                sys.exit(f"{path} was refused: {response}")
            pause = response.get("retryAfterSeconds", pause)
            print("Retrying after", response["code"], file=sys.stderr)
        except (OSError, http.client.HTTPException, json.JSONDecodeError) as error:
            print("Retrying after", error, file=sys.stderr)
        time.sleep(pause)


def send(request):
    try:
        with urllib.request.urlopen(request, timeout=30) as response:
            return json.load(response)
    except urllib.error.HTTPError as error:
        with error:
            # An error without a problem document comes from a proxy, or from a server that starts or stops.
            if error.headers.get_content_type() != "application/problem+json":
                raise
            return json.load(error)


if __name__ == "__main__":
    main()
