//! Prepares an input for the browser's storage. All stored text goes through here.

use porthole_read::ingest::bundle::bundle;
use porthole_session::Session;

/// The input's text with all secrets masked; for an archive, a bundle of its texts. `None` if it was too large to keep in memory.
pub fn storable(session: &Session, input: usize) -> Option<Vec<u8>> {
    let texts = session.held(input)?;
    Some(match texts.as_slice() {
        [] => Vec::new(),
        // The session's memo has the command, so that the user can still correct it.
        [(None, text)] if session.has_added_command(input) => text.split_once('\n')?.1.as_bytes().to_vec(),
        [(None, text)] => text.as_bytes().to_vec(),
        several => bundle(several.iter().map(|(path, text)| (path.unwrap_or_default(), text.as_ref()))).ok()?,
    })
}
