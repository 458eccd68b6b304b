//! The headline in a link's address, which `packaging/boot/loading.js` shows while the page loads.

use porthole_base::i18n::Lang;
use porthole_base::strings::truncate;
use porthole_read::ingest::link_format::{Payload, letters};

use crate::cover::Cover;
use crate::{COMFORTABLE, opened};

/// A longer QR code is too dense for a phone camera.
pub const MAX_QR_LEN: usize = 1_200;
/// The lowest limit among email clients: classic Outlook truncates longer links.
pub const MAX_MAIL_LEN: usize = 2_000;
const MAX_CHAT_LEN: usize = 4_000;
const MAX_CHARS: usize = 100;

/// Adds `h=` before the language, which ends a link. A link stays as it is if the headline would make it too long for a channel.
pub fn with_headline(link: &str, lang: Lang) -> String {
    let Some((start, end)) = link.rsplit_once("&l=").filter(|_| link.len() <= COMFORTABLE) else { return link.to_owned() };
    let Some(headline) = headline(start, lang) else { return link.to_owned() };
    let longer = format!("{start}&h={}&l={end}", letters::encode(headline.as_bytes()));
    let outgrows = [MAX_QR_LEN, MAX_MAIL_LEN, MAX_CHAT_LEN, COMFORTABLE].iter().any(|limit| (link.len()..longer.len()).contains(limit));
    if outgrows { link.to_owned() } else { longer }
}

/// It is computed from the payload, so it cannot reveal what was masked or left out.
fn headline(link: &str, lang: Lang) -> Option<String> {
    let payload = Payload::of_link(link.split_once("#d=")?.1.split('&').next()?).ok()?;
    let (cover, diagnosis) = (Cover::read(&payload.notes), opened(payload).diagnosis);
    let incident = diagnosis.incidents.get(cover.incident_in(&diagnosis).unwrap_or_default())?;
    Some(truncate(&incident.headline.get(lang).replace('`', ""), MAX_CHARS))
}
