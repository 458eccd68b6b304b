//! The results of the last requests in the log of a container.

use std::collections::VecDeque;

use crate::base::span::Span;
use crate::base::time::Clock;
use crate::model::object_ref::ObjectRef;

/// Earlier requests are dropped, so that memory does not grow with the log.
const MAX_REQUESTS: usize = 100;
/// This many requests make a trend: as a surplus of failures, or as successes in a row.
const TREND: usize = 5;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Traffic {
    pub pod: ObjectRef,
    /// The oldest first.
    requests: VecDeque<Answered>,
}

/// One request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Answered {
    pub status: u16,
    /// Known only for failures.
    pub time: Option<Clock>,
    pub line: Span,
}

impl Answered {
    pub(crate) const fn has_failed(&self) -> bool {
        self.status >= 500
    }
}

impl Traffic {
    pub(crate) fn new(pod: ObjectRef, first: Answered) -> Self {
        Self { pod, requests: VecDeque::from([first]) }
    }

    pub(crate) fn push(&mut self, request: Answered) {
        if self.requests.len() == MAX_REQUESTS {
            self.requests.pop_front();
        }
        self.requests.push_back(request);
    }

    /// The requests since most of them began to fail; empty if the log does not end like that.
    pub(crate) fn outage(&self) -> Vec<Answered> {
        let (mut failures, mut greatest_surplus, mut length) = (0_usize, TREND - 1, 0);
        for (request, count) in self.requests.iter().rev().zip(1..) {
            failures += usize::from(request.has_failed());
            let surplus = (2 * failures).saturating_sub(count);
            if surplus > greatest_surplus {
                (greatest_surplus, length) = (surplus, count);
            }
        }
        let outage = self.last(length);
        // A longer run of successes than any during the outage has ended it.
        let mut runs = outage.split(Answered::has_failed).map(<[Answered]>::len);
        if runs.next_back() > runs.max() || !self.recovery().is_empty() { Vec::new() } else { outage }
    }

    /// The successes that end the log; empty if there are too few.
    pub(crate) fn recovery(&self) -> Vec<Answered> {
        let last = self.last(TREND);
        if last.len() == TREND && !last.iter().any(Answered::has_failed) { last } else { Vec::new() }
    }

    fn last(&self, count: usize) -> Vec<Answered> {
        self.requests.iter().skip(self.requests.len().saturating_sub(count)).copied().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outage_is_a_surplus_of_failures_up_to_the_end() {
        for (results, length) in
            [("...xxxxx", 5), ("xxxx", 0), ("xxxxxxxxx.", 0), ("..xxxx.xxxx.", 10), ("x.x.x.x.x.x", 0), ("xxxxxxxxxxx......x.....", 0)]
        {
            let mut requests =
                results.chars().map(|mark| Answered { status: if mark == 'x' { 503 } else { 200 }, time: None, line: Span::default() });
            let mut traffic = Traffic::new(ObjectRef::pod(None, "web"), requests.next().unwrap());
            requests.for_each(|request| traffic.push(request));
            assert_eq!(traffic.outage().len(), length, "{results}");
        }
    }
}
