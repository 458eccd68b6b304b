//! What Porthole records about a text that it has written, and the text itself cannot show. Most facts are one line of it.

use porthole_base::strings::is_name;
use porthole_read::parse::message::REMARK;

use crate::unjudged::UnjudgedKind;

const SENDER_LOGS: &str = "the sender's logs had ";
const UNJUDGED: &str = "not judged: ";
const UNKNOWN_CONTEXT: &str = "some outputs may be from another context";
const UNREAD_KINDS: &str = "custom kinds not read: ";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Remarks {
    /// Whether someone else has shared a part of the text.
    pub is_received: bool,
    /// For the link of one incident, the number of pods in the sender's text.
    pub sender_pods: Option<usize>,
    /// The same for namespaces, which titles name if there are several. 0 if it is not known.
    pub sender_namespaces: u64,
    /// A shared text keeps only the log lines that its findings need.
    pub sender_requests: Option<RequestCount>,
    /// The custom kinds that the cluster serves, and that a collection has not listed.
    pub unread_kinds: Vec<String>,
    /// A shared text lacks what the sender's page could not judge.
    pub unjudged: Option<UnjudgedKind>,
    /// A shared text also lacks the commands without output, which may have selected another cluster.
    pub is_context_unknown: bool,
}

/// The requests in all logs of a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestCount {
    pub total: usize,
    pub server_errors: usize,
}

impl Remarks {
    /// Returns whether the line is a remark.
    pub(crate) fn read(&mut self, line: &str) -> bool {
        let Some(remark) = line.strip_prefix(REMARK) else { return false };
        if let Some(counts) = remark.strip_prefix(SENDER_LOGS) {
            self.sender_requests = RequestCount::read(counts);
        } else if let Some(kinds) = remark.strip_prefix(UNREAD_KINDS) {
            self.unread_kinds.extend(kinds.split(", ").filter(|kind| is_name(kind)).map(str::to_owned));
        } else if let Some(what) = remark.strip_prefix(UNJUDGED) {
            self.unjudged = Some(match what.strip_prefix("output of ") {
                Some(program) if is_name(program) => UnjudgedKind::Output(program.to_owned()),
                _ if what == "log" => UnjudgedKind::Log,
                _ if what == "file" => UnjudgedKind::File,
                _ => UnjudgedKind::Text,
            });
        }
        self.is_context_unknown |= remark == UNKNOWN_CONTEXT;
        true
    }
}

pub fn unknown_context_remark() -> String {
    format!("{REMARK}{UNKNOWN_CONTEXT}\n")
}

impl UnjudgedKind {
    pub fn remark(&self) -> String {
        match self {
            Self::Output(program) => format!("{REMARK}{UNJUDGED}output of {program}\n"),
            Self::Text => format!("{REMARK}{UNJUDGED}text\n"),
            Self::Log => format!("{REMARK}{UNJUDGED}log\n"),
            Self::File => format!("{REMARK}{UNJUDGED}file\n"),
        }
    }
}

impl RequestCount {
    pub fn remark(self) -> String {
        format!("{REMARK}{SENDER_LOGS}{} requests, {} with 5xx\n", self.total, self.server_errors)
    }

    fn read(counts: &str) -> Option<Self> {
        let (total, server_errors) = counts.strip_suffix(" with 5xx")?.split_once(" requests, ")?;
        Some(Self { total: total.parse().ok()?, server_errors: server_errors.parse().ok()? })
    }
}

/// The lines that name these kinds in the text of a collection.
pub fn unread_kinds_remark(kinds: &[String]) -> String {
    const KINDS_PER_LINE: usize = 8;
    kinds.chunks(KINDS_PER_LINE).map(|some| [REMARK, UNREAD_KINDS, &some.join(", "), "\n"].concat()).collect()
}
