// What the other files may not name.
struct Lending {
  using Requests = types<Borrow>;
  static constexpr Property properties[] = {{"L1", "MUTEX", PropertyKind::Safety, "One at a time."},
                                            {"L2", "LEND-FAIR", PropertyKind::Liveness, "Each in its turn."}};
};
struct Lender {
  using Port = Lending;
  using Commands = types<Shelf::Put,
                         HandOver>;
  Param<Duration> lease{};
};
template <bool eager> struct Either {
  static constexpr std::string_view name =
      eager ? "EagerLender" : "LazyLender";
};
struct Borrow {
  std::string title, shelf{};
  int days = 1;
};
