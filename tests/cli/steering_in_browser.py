#!/usr/bin/env python3
"""steering_in_browser.py FAULTLINE [PICTURES]: steers runs of `faultline serve` with the mouse, in Chromium.

It builds the state transfer bug of Viewstamped Replication from a run without faults, and tries every other button.
With a directory, it also saves pictures, and prints how long a step takes on the README's scenario.
"""
import base64
import json
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
import time

FAULTLINE = os.path.abspath(sys.argv[1])
PICTURES = pathlib.Path(sys.argv[2]) if len(sys.argv) > 2 else None
ROOT = pathlib.Path(__file__).resolve().parents[2]
VR = {"processes": 3, "network": {"latency": "1ms"}, "until": "1s",
      "protocol": {"algorithm": "ViewstampedReplication", "parameters": {"ViewstampedReplication.keeps_log": False}}}


class Browser:
    """Speaks the DevTools protocol over the descriptors 3 and 4."""

    def __init__(self, program, work):
        self.process = subprocess.Popen(
            ["bash", "-c", 'exec "$@" 3<&0 4>&1 </dev/null >/dev/null 2>&1', "-", program, "--headless=new",
             "--no-sandbox", "--disable-gpu", "--remote-debugging-pipe", "--window-size=1440,1000",
             "--force-prefers-reduced-motion", "--disable-background-networking", f"--user-data-dir={work}/profile"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        self.number, self.session, self.unread, self.clicks = 0, {}, b"", 0
        self.ask("Browser.setDownloadBehavior", behavior="allow", downloadPath=str(work))
        target = self.ask("Target.createTarget", url="about:blank")
        self.session = self.ask("Target.attachToTarget", flatten=True, **target)

    def ask(self, method, **parameters):
        self.number += 1
        request = {"id": self.number, "method": method, "params": parameters, **self.session}
        self.process.stdin.write(json.dumps(request).encode() + b"\0")
        self.process.stdin.flush()
        while True:
            while b"\0" not in self.unread:
                more = self.process.stdout.read1()
                assert more, "the browser has ended"
                self.unread += more
            message, self.unread = self.unread.split(b"\0", 1)
            if (response := json.loads(message)).get("id") == self.number:
                return response.get("result", {})

    def value(self, script):
        result = self.ask("Runtime.evaluate", expression=script, returnByValue=True, awaitPromise=True)
        return result.get("result", {}).get("value")

    def wait_for(self, script):
        deadline = time.time() + 60
        while not (found := self.value(script)):
            assert time.time() < deadline, f"never true: {script}"
            time.sleep(0.005)
        return found

    def settle(self):
        self.value("new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))")

    def open(self, address):
        self.ask("Page.navigate", url="about:blank")
        self.ask("Page.navigate", url=address)
        self.wait_for("!!document.querySelector('#steering')")

    def click(self, place):
        self.settle()
        x, y = self.wait_for(place)
        for kind in "mousePressed", "mouseReleased":
            self.ask("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1)
        self.clicks += 1

    def click_in_diagram(self, ms, place):
        """Zooms to the time first, as the mouse wheel does."""
        self.value(f"faultline.show({(ms - 6) * 1e6}, {(ms + 6) * 1e6})")
        self.click(f"""(() => {{ const {{run, diagram: d}} = faultline, box = d.canvas.getBoundingClientRect();
            const [x, y] = {place}; return [box.left + x, box.top + y]; }})()""")

    def click_lane(self, process, ms):
        self.click_in_diagram(ms, f"[d.x({ms * 1e6}), d.y({process})]")

    def click_message(self, name, sender, receiver, ms):
        self.click_in_diagram(ms, f"""d.lines.filter((l, _, __, i = run.messages.begin[l.k]) =>
            run.typeOf(i).endsWith('::{name}') && run.p[i] === {sender} && run.q[i] === {receiver})
            .map((l) => [l.x0 * 0.7 + l.x1 * 0.3, l.y0 * 0.7 + l.y1 * 0.3])[0]""")

    def click_button(self, label):
        self.click(f"""[...document.querySelectorAll('#steering button')].filter((b) => b.textContent === '{label}')
            .map((b) => b.getBoundingClientRect()).map((box) => [box.x + 5, box.y + 5])[0]""")

    def press(self, label):
        """Returns the seconds until the next run is shown."""
        before = self.value("location.pathname")
        self.click_button(label)
        began = time.time()
        self.wait_for(f"location.pathname !== '{before}' && !!document.querySelector('#steering')")
        return time.time() - began

    def count(self, kind, name=""):
        return self.value(f"""[...faultline.run.kind.keys()].filter((i) => faultline.run.kindOf(i) === '{kind}' &&
            faultline.run.typeOf(i).endsWith('{name}')).length""")

    def picture(self, name):
        if PICTURES:
            self.settle()
            (PICTURES / name).write_bytes(base64.b64decode(self.ask("Page.captureScreenshot")["data"]))


def build_state_transfer_bug(browser, work):
    browser.click_lane(0, 10)
    browser.press("Put")
    browser.click_lane(2, 20)
    browser.press("Isolate")
    browser.click_lane(1, 30)
    for _ in range(4):
        browser.press("Fire Tick")
    browser.click_message("StartView", 1, 0, 32)
    browser.picture("message.png")
    browser.press("Drop")
    browser.click_lane(2, 60)
    browser.press("Heal all")
    browser.click_message("GetState", 2, 1, 81)
    browser.press("Crash")
    browser.click_lane(2, 520)
    browser.press("Get")
    assert browser.clicks <= 20, browser.clicks
    assert "violated" in browser.value("document.querySelector('#badge').textContent")
    browser.picture("violated.png")

    browser.click_button("Save scenario")
    saved = work / "steered.json"
    deadline = time.time() + 30
    while not saved.exists() and time.time() < deadline:
        time.sleep(0.05)
    told = subprocess.run([FAULTLINE, "explain", saved], capture_output=True, text=True, check=True).stdout
    assert "log loses" in " ".join(told.split()), told
    repaired = [FAULTLINE, "run", saved, "--set", "protocol.parameters.ViewstampedReplication.keeps_log=true"]
    subprocess.run(repaired, capture_output=True, check=True)
    browser.press("Undo")
    assert "violated" not in browser.value("document.querySelector('#badge').textContent")


def try_other_buttons(browser):
    delivered = browser.count("Deliver", "Commit")
    browser.click_message("Commit", 0, 1, 50)
    browser.press("Duplicate")
    assert browser.count("Deliver", "Commit") == delivered + 1
    browser.press("Undo")
    browser.click_message("Commit", 0, 1, 50)
    browser.press("Delay")
    assert browser.value("Math.round(faultline.run.messages.longest / 1e6)") == 100
    browser.press("Undo")
    browser.click_message("Commit", 0, 1, 950)
    browser.press("Drop each Commit")
    assert browser.count("Drop") == 2
    browser.click_lane(0, 870)
    browser.press("to 2")
    assert browser.count("Drop") == 5
    browser.click_lane(2, 20)
    browser.press("Crash")
    browser.press("Restart")
    assert browser.count("Restart") == 1
    browser.value("document.querySelector('#steering input').value = 'soon'")
    browser.click_button("Crash")
    assert "soon" in browser.wait_for("document.querySelector('#steering + p').textContent")


def main():
    program = shutil.which("chromium") or shutil.which("google-chrome")
    if not program:
        print("skipped: there is no chromium here")
        sys.exit(77)
    if PICTURES:
        PICTURES.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as directory:
        work = pathlib.Path(directory)
        (work / "served").mkdir()
        (work / "served/vr.json").write_text(json.dumps(VR))
        shutil.copy(ROOT / "examples/store/store.json", work / "served")
        server = subprocess.Popen([FAULTLINE, "serve", work / "served"], stdout=subprocess.PIPE, text=True)
        browser = Browser(program, work)
        try:
            address = server.stdout.readline().split()[1]
            browser.open(address + "#file=vr.json")
            build_state_transfer_bug(browser, work)
            browser.open(address + "#file=vr.json")
            try_other_buttons(browser)
            browser.open(address + "#file=store.json")
            times = [browser.press(label) for label in ["Crash", "Restart", "Undo", "Undo"] * 3]
            assert browser.value("faultline.run.isInWindow(7e9)") is False
            browser.value("faultline.show(7e9, 7.01e9)")
            browser.wait_for("faultline.run.isInWindow(7e9) && !!document.querySelector('#steering')")
            if PICTURES:
                print(f"a step takes {1000 * statistics.median(times):.0f} ms")
        finally:
            server.terminate()  # first, because the browser's calls can fail
            server.wait()
            browser.picture("last.png")
            browser.session = {}
            browser.ask("Browser.close")
            browser.process.wait()


main()
