"""Runs and fuzzes Faultline scenarios and Compose files from Python (docs/reference/python.md).

`commands` starts the program with --json, `results` types its output, and `pytest_plugin` turns results into tests.
"""
from .commands import Error, find_program, fuzz, run
from .results import Campaign, Failure, Property, Run

__all__ = ["Campaign", "Error", "Failure", "Property", "Run", "find_program", "fuzz", "run"]
