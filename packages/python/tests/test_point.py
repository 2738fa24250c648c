"""Declared points."""

import subprocess
import sys

import pytest

import bellwether


def test_a_point_goes_to_the_control_address_with_the_token(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("BELLWETHER_CONTROL_TOKEN", " secret\n")
    with bellwether.start() as kafka:
        monkeypatch.setenv("BELLWETHER_CONTROL", kafka.control)
        bellwether.point('"stored" é')
        with pytest.raises(bellwether.ControlError, match="name"):
            bellwether.point("")
        monkeypatch.delenv("BELLWETHER_CONTROL_TOKEN")
        with pytest.raises(bellwether.ControlError) as refusal:
            bellwether.point("stored")
        assert refusal.value.status == 401
    for control in [kafka.control, "no port", "127.0.0.1:65536"]:
        monkeypatch.setenv("BELLWETHER_CONTROL", control)
        with pytest.raises(bellwether.BellwetherError, match=f"BELLWETHER_CONTROL={control} did not respond"):
            bellwether.point("stored")


def test_without_a_control_address_a_point_loads_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("BELLWETHER_CONTROL", raising=False)
    program = (
        "import os, sys; old = {*sys.modules}; import bellwether; bellwether.point(''); print(*{*sys.modules} - old)"
    )
    loaded = subprocess.check_output([sys.executable, "-c", program], text=True)
    assert sorted(loaded.split()) == ["bellwether", "bellwether._point"]


def test_all_other_names_load_on_first_use() -> None:
    assert all(callable(getattr(bellwether, name)) and name in dir(bellwether) for name in bellwether.__all__)
    assert not hasattr(bellwether, "Process")
