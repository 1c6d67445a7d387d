// lie_editor.hpp: what all ways to lie have in common. Only sim/engine uses this.
#pragma once
#include "sim/process/deployment.hpp"
#include "sim/process/signature_scheme.hpp"
#include "sim/process/step.hpp"

namespace faultline {

/// Shows the values of a message to the editor, and keeps its changes. Does nothing if the message cannot be read.
void edit_message(Editor&, Payload& message);
/// Is it a message of a link or of a transport? These only carry the messages of protocols.
bool is_envelope(std::uint32_t type);
/// Returns the bytes of the wire with another body.
std::string with_body(const Wire&, std::string_view body);

/// An editor that signs again what it has changed, if liars have the key.
class LieEditor : public Editor {
 public:
  /// `path` is that of the module that sends the message.
  LieEditor(const Deployment& deployment, const SignatureScheme& signatures, std::string_view path)
      : deployment_(deployment),
        signatures_(signatures),
        path_(path) {}
  virtual ~LieEditor() = default;

  void payload(Payload& message) override { edit_message(*this, message); }
  void sign(ProcessId& signer, std::optional<ProcessId> receiver, std::uint32_t type, std::string_view before,
            std::string_view after, std::string& signature) override;

 protected:
  bool is_liar(ProcessId p) const { return deployment_.is_liar(p); }
  /// The process that the lie names as the signer.
  virtual ProcessId claimed(ProcessId signer) const { return signer; }
  /// Can the liar make this signature? If there is a `receiver`, it is a MAC.
  virtual bool has_key(ProcessId signer, std::optional<ProcessId> /*receiver*/) const { return is_liar(signer); }

 private:
  const Deployment& deployment_;
  const SignatureScheme& signatures_;
  const std::string_view path_;
};

}  // namespace faultline
