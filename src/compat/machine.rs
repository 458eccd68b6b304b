//! The faults of `df` and `ls` as sentences, which the catalogue of earlier releases matched.

use crate::parse::formats::foreign::machine::Machine;

impl Machine {
    /// The fault that a line shows, if any.
    #[deprecated(note = "use `Session::analyze`")]
    pub fn line(&mut self, program: &str, line: &str) -> Option<String> {
        let fault = self.fault(program, line)?;
        let [(_, path), (_, share), (_, what)] = fault.values.as_slice() else { return None };
        Some(format!("df: {path} has used {share} of its {what}"))
    }

    /// The fault that only the whole listing shows.
    #[deprecated(note = "use `Session::analyze`")]
    pub fn end(&self) -> Option<&'static str> {
        self.listing_fault().map(|_| "ls: kube-apiserver.yaml is there, etcd.yaml is not")
    }
}
