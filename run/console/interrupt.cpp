#include "run/console/interrupt.hpp"

#include <chrono>
#include <csignal>

#include "run/console/time_limit.hpp"

namespace faultline {
namespace {

std::atomic<bool> wish = false, is_installed = false;
static_assert(std::atomic<bool>::is_always_lock_free, "a signal handler may set it");

constexpr int signals[] = {SIGINT, SIGTERM, SIGHUP};  // SIGHUP: the terminal was closed

using SignalClock = std::chrono::steady_clock;
std::atomic<SignalClock::time_point> first_arrivals[NSIG];

/// A repeated signal is fatal, unless it follows at once: timeout(1) signals the command and then its process group.
void on_signal(int signal) {
  constexpr std::chrono::milliseconds at_once{100};
  wish = true;
  const auto now = SignalClock::now();
  SignalClock::time_point first{};
  if (first_arrivals[signal].compare_exchange_strong(first, now) || now - first < at_once) return;
  std::signal(signal, SIG_DFL);
  std::raise(signal);
}

}  // namespace

Interrupt::Interrupt() {
  wish = false;
  if (TimeLimit::has_expired()) wish = true;  // in this order, because its signal may arrive at any time
  for (int polite : signals) first_arrivals[polite] = SignalClock::time_point{};
  for (int polite : signals) std::signal(polite, on_signal);
  is_installed = true;
}

Interrupt::~Interrupt() {
  is_installed = false;
  for (int polite : signals) std::signal(polite, SIG_DFL);
}

const std::atomic<bool>& Interrupt::asked() { return wish; }
bool Interrupt::exists() { return is_installed; }
void Interrupt::ask() { wish = true; }

}  // namespace faultline
