//! Porthole diagnoses Kubernetes faults from kubectl output. The library never connects to a cluster.
//!
//! Add text or files to a [`Session`] and call [`Session::analyze`]. The [`Report`] contains a [`Diagnosis`]: each [`Finding`] is one
//! fact with the lines that prove it, and each [`Incident`] joins a root cause with its effects. Every sentence is a [`Phrase`], in
//! English and Chinese.
//!
//! ```
//! use porthole::{Lang, Session};
//!
//! let pods = "\
//! $ kubectl get pods -n shop
//! NAME                    READY   STATUS             RESTARTS       AGE
//! cart-6c5d9f8b7d-lm2vn   0/1     CrashLoopBackOff   14 (90s ago)   2h
//! web-7d4b9c6f5-x2x4z     1/1     Running            0              5d
//! ";
//! let mut session = Session::default();
//! session.add("pods.txt", pods.into());
//! let diagnosis = session.analyze().diagnosis;
//!
//! let incident = &diagnosis.incidents[0];
//! println!("{}", incident.headline.get(Lang::En));
//! println!("Run next: {}", incident.settle[0].command);
//! assert_eq!(diagnosis.findings[incident.root].rule, "crashloop");
//! ```
//!
//! # JSON and Markdown
//!
//! Both reports quote the input, so they take a function that finds the [`Line`] of a [`Span`].
//!
//! ```
//! use porthole::{Lang, Line, Session, Span, compose, json, markdown};
//!
//! let mut session = Session::default();
//! session.add("error.txt", "dial tcp: lookup db.shop.svc on 10.96.0.10:53: no such host".into());
//! let report = session.analyze();
//!
//! let quote = |span: Span| {
//!     let (source, number, text) = session.line_text(span);
//!     Line { source, number, text }
//! };
//! println!("{}", serde_json::to_string(&json(&report, Lang::En, &quote))?);
//! println!("{}", markdown(&compose(&report, Lang::En, &quote), Lang::En));
//! # Ok::<(), serde_json::Error>(())
//! ```

// Public only for `bin/page.rs` and the tests.
#[cfg(feature = "web")]
#[doc(hidden)]
pub mod ui;

#[doc(inline)]
pub use porthole_base::i18n::{Lang, Phrase};
#[doc(inline)]
pub use porthole_base::kind::Kind;
#[doc(inline)]
pub use porthole_base::span::Span;
#[doc(inline)]
pub use porthole_diagnose::result::diagnosis::Diagnosis;
#[doc(inline)]
pub use porthole_diagnose::result::finding::{Confidence, Evidence, Finding, Place, Proof, Severity, Step};
#[doc(inline)]
pub use porthole_diagnose::result::headline::Headline;
#[doc(inline)]
pub use porthole_diagnose::result::incident::{Effect, Incident};
#[doc(inline)]
pub use porthole_diagnose::result::verdict::Verdict;
#[doc(inline)]
pub use porthole_export::compose::compose;
#[doc(inline)]
pub use porthole_export::json::json;
#[doc(inline)]
pub use porthole_export::line::{Line, Quote};
#[doc(inline)]
pub use porthole_export::markdown::markdown;
#[doc(inline)]
pub use porthole_model::object_ref::ObjectRef;
#[doc(inline)]
pub use porthole_session::Session;
#[doc(inline)]
pub use porthole_session::report::Report;
