"""A Kafka broker for your tests, which fails when you tell it to.

Call `start`, or ask pytest for the `kafka` fixture. An application can call `point`.
"""

from ._point import point

# Type checkers take this name for true. Importing it from `typing` would take longer than the rest of this file.
TYPE_CHECKING = False

if TYPE_CHECKING:
    from ._broker import Broker, start
    from ._errors import BellwetherError, BellwetherWarning, ControlError, StartError, VerdictError, WaitTimeout
    from ._faults import Fault
    from ._types import Acl, Decoded, Finding, Loss, Problem, Record, Verdict
else:

    def __getattr__(name):
        """Imports the other names on first use, so that an application which only calls `point` does not load them."""
        if name in __all__:
            from . import _broker, _errors, _faults, _types

            for module in (_errors, _faults, _types, _broker):
                if hasattr(module, name):
                    return globals().setdefault(name, getattr(module, name))
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")

    def __dir__():
        return sorted({*globals(), *__all__})


__all__ = [
    "Acl",
    "BellwetherError",
    "BellwetherWarning",
    "Broker",
    "ControlError",
    "Decoded",
    "Fault",
    "Finding",
    "Loss",
    "Problem",
    "Record",
    "StartError",
    "Verdict",
    "VerdictError",
    "WaitTimeout",
    "point",
    "start",
]
