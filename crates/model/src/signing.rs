//! The content and state of a certificate signing request.

use crate::cluster::Other;

/// The state of a certificate request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Signing {
    /// Neither approved nor denied.
    Pending,
    /// Approved, denied or failed, or unknown.
    Answered,
}

impl Other {
    /// Who requested the certificate.
    pub fn requestor(&self) -> &str {
        self.text_at("spec.username")
    }

    /// Who should sign it.
    pub fn signer(&self) -> &str {
        self.text_at("spec.signerName")
    }

    /// The state of the request.
    pub fn signing(&self) -> Signing {
        let state = self.text_at("summary.condition");
        // The API omits the conditions if there are none.
        let open = state.is_empty()
            && self.fields.contains_key("spec.request")
            && ["status.conditions.0.type", "status.certificate"].iter().all(|path| self.text_at(path).is_empty());
        if state == "Pending" || open { Signing::Pending } else { Signing::Answered }
    }
}
