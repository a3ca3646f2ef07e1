"""Ships one order over AMQP. Arguments: URL, address of the orders, address of the shipments."""

import json
import os
import sys

from proton import Message  # type: ignore
from proton.utils import BlockingConnection  # type: ignore

url, orders, shipping = sys.argv[1:]
connection = BlockingConnection(url, user="shop", password=os.environ["RESTANTE_TOKEN"], allow_insecure_mechs=True)
try:
    receiver = connection.create_receiver(orders)
    order = receiver.receive(timeout=30)
    item = json.loads(order.body)["item"]
    # Waits until the shipment is stored. If the order comes again, Restante recognizes the id.
    connection.create_sender(shipping).send(Message(id=f"ship-{order.id}", body={"item": item, "parcels": 1}))
    receiver.accept()
    print("Shipped", order.id)
finally:
    connection.close()
