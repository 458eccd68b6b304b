//! Drills: a pasted cluster as an exercise. The diagnosis is hidden, and the trainee looks for the cause by typing commands of kubectl, which
//! are answered from the pasted outputs alone.
//!
//! Whoever has outputs makes a drill of them with [`Drill::new`]: texts in the usual form, prompt lines with their outputs, and if wanted a
//! title and the situation that the trainee is told. Without them, both are made from the impact of the fault.
//!
//! ```
//! use porthole::teach::drill::Drill;
//! use porthole::teach::drill::kubectl::Kubectl;
//! use porthole::phrase;
//!
//! let pods = "$ kubectl get pods -n shop\nNAME     READY   STATUS             RESTARTS       AGE\ncart-1   0/1     CrashLoopBackOff   12 (2m ago)    1h\n";
//! let drill = Drill::new(&[("pods.txt", pods)], Some(phrase!("The cart is gone", "购物车不见了")), None);
//! let answer = Kubectl::new(&drill.texts).run("kubectl get po cart-1 -n shop -o name");
//! assert_eq!(answer.text(), "pod/cart-1\n");
//! ```

pub mod answer;
pub mod exercise;
pub mod kubectl;
pub mod make;
pub mod parcel;
pub mod player;
pub mod sheet;

mod choices;
mod pasted;
mod typed;

use crate::base::i18n::Phrase;
use crate::ingest::link_format::named::Named;

/// What a drill is made of.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Drill {
    /// The outputs, each with its name.
    pub texts: Vec<Named>,
    /// Its title; `None` if it has none of its own.
    pub title: Option<Phrase>,
    /// What the trainee is told before the first command; `None` if it is to be made from the impact of the fault.
    pub situation: Option<Phrase>,
    /// The cluster that it is about, by its place among those of the texts.
    pub cluster: usize,
}

impl Drill {
    /// A drill with these outputs: names and texts.
    pub fn new(texts: &[(&str, &str)], title: Option<Phrase>, situation: Option<Phrase>) -> Self {
        let named = |(name, text): &(&str, &str)| Named { name: (*name).to_owned(), text: (*text).to_owned() };
        Self { texts: texts.iter().map(named).collect(), title, situation, cluster: 0 }
    }
}
