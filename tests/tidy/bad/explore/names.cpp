bool a = type.name == "Lender::Data";  // bad: protocol-name
const Type* b = &type_of<Lending::Borrow>;  // bad: protocol-name
const char* c = "this needs an algorithm such as Lender";  // bad: protocol-name
