# mypy: allow-untyped-defs
"""The fixture `faultline` comes from Faultline's wheel. Failures are saved in regressions/, and replayed first."""
import sys

E2E = f"{sys.executable} -m pytest e2e.py"


def test_without_faults(faultline):
    faultline.run("compose.yaml", test=E2E)


def test_each_order_is_charged_once(faultline):
    faultline.fuzz("compose.yaml", test=E2E)
