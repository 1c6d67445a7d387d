struct Transport {
  using Requests = types<Carry>;
};
struct Second {
  using Requests = types<Carry>;  // bad: protocol-name
  static constexpr std::string_view by_default = "Lender";  // bad: protocol-name
};
