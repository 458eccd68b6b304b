//! Shortens the whole diagnosis for a link, which has limits that a file has not. It only removes, so a file's list covers its link.

use std::rc::Rc;

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_session::report::excerpt::Totals;

use crate::contents::draft_of;
use crate::draft::Draft;
use crate::excerpt::plain::has_detailed_pods;
use crate::excerpt::{Choice, Extent};
use crate::notes::Notes;
use crate::outgoing::contents::{MAX_QUOTES, incidents_in_link};
use crate::outgoing::review::quotes_of;
use crate::outgoing::{Outgoing, tells_story};
use crate::redacted::Redacted;
use crate::reduce::incidents::{Subject, fits, reduce_to};
use crate::reduce::quotes::Wanted;
use crate::{COMFORTABLE, MOST};

impl Outgoing {
    /// What a link holds, if not all of this. With too many characters or quotes, it holds only incidents, and then fewer of them.
    pub fn for_link(&self) -> Option<Self> {
        let suits = |outgoing: &Self, max_len| {
            outgoing.quotes.iter().filter(|quote| !quote.is_struck).count() <= MAX_QUOTES && fits(outgoing.payload(), max_len)
        };
        // An excerpt can only become shorter by losing incidents, which is not worth it while browsers keep its link.
        let is_excerpt = Totals::carried_by(&self.report().sources).is_some();
        let mut max_len = if is_excerpt { MOST } else { COMFORTABLE };
        if !self.may_be_shortened || suits(self, max_len) {
            return None;
        }
        let mut best = if is_excerpt { None } else { self.with_pod_rows().map(|rows| self.with_draft(rows)) };
        let mut count = if is_excerpt { self.report().diagnosis.incidents.len() / 2 } else { incidents_in_link(self.report()) };
        while count > 0 && !best.as_ref().is_some_and(|best| suits(best, max_len)) {
            let incidents: Vec<usize> = (0..count).collect();
            let subject = Subject { report: self.report(), incidents: &incidents, namespace: None, totals: Some(self.totals) };
            let part = reduce_to(&subject, &best.as_ref().unwrap_or(self).draft, &Wanted::default());
            best = part.map(|part| self.with_draft(part)).or(best);
            (count, max_len) = (count / 2, MOST);
        }
        best
    }

    /// What this link lacks of the whole diagnosis.
    pub fn lacks(&self, diagnosis: &Diagnosis) -> Phrase {
        let (kept, all) = (self.report().diagnosis.incidents.len(), diagnosis.incidents.len());
        if kept < all {
            return phrase!(
                "The link holds {kept} of the {all} incidents. A file holds all of them.",
                "链接只包含 {all} 起故障中的 {kept} 起，文件则包含全部故障。",
                kept = kept,
                all = all
            );
        }
        phrase!(
            "To stay short, the link leaves out details of healthy objects. A file has them.",
            "为了缩短链接，正常对象的细节已略去，文件则包含这些细节。"
        )
    }

    fn with_draft(&self, draft: Draft) -> Self {
        Self { quotes: quotes_of(&draft), draft: Rc::new(draft), ..self.clone() }
    }

    /// With one row for each pod that has no finding; `None` if that changes the story or nothing at all.
    fn with_pod_rows(&self) -> Option<Draft> {
        let report = Some(self.report()).filter(|report| has_detailed_pods(report))?;
        let (text, notes) = (Redacted::whole(self.session(), report), Notes::read_own(&self.payload().notes));
        let choice = Choice { first: 0, extent: Extent::Used, wanted: &Wanted::default(), has_pod_rows: true };
        let rows = draft_of(report, &notes, choice, |filter, visit| text.walk(filter, visit));
        tells_story(&rows.report, report, None).then_some(rows)
    }
}
