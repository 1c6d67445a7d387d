# mypy: allow-untyped-defs
"""The fixture `faultline` comes from Faultline's wheel. Failures are saved in regressions/, and replayed first."""


def test_without_faults(faultline):
    faultline.run("compose.yaml")


def test_each_order_is_charged_once(faultline):
    faultline.fuzz("compose.yaml")
