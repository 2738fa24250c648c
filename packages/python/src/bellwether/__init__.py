"""A Kafka broker for your tests, which fails when you tell it to.

Call `start`, or ask pytest for the `kafka` fixture.
"""

from ._broker import Broker, start
from ._errors import BellwetherError, BellwetherWarning, ControlError, StartError, VerdictError, WaitTimeout
from ._types import Acl, Fault, Finding, Loss, Mishap, Record, Verdict

__all__ = [
    "Acl",
    "BellwetherError",
    "BellwetherWarning",
    "Broker",
    "ControlError",
    "Fault",
    "Finding",
    "Loss",
    "Mishap",
    "Record",
    "StartError",
    "Verdict",
    "VerdictError",
    "WaitTimeout",
    "start",
]
