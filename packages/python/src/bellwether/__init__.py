"""A Kafka broker for your tests, which fails when you tell it to.

Call `start`, or ask pytest for the `kafka` fixture.
"""

from ._broker import Broker, start
from ._errors import BellwetherError, BellwetherWarning, ControlError, StartError, VerdictError, WaitTimeout
from ._faults import Fault
from ._types import Acl, Finding, Loss, Problem, Record, Verdict

# The released name of Problem.
Mishap = Problem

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
    "Problem",
    "Record",
    "StartError",
    "Verdict",
    "VerdictError",
    "WaitTimeout",
    "start",
]
