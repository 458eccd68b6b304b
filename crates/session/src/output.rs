//! Inputs that are the output of a command which they do not show.

use porthole_read::ingest::encoding::{Decoder, HEAD};
use porthole_read::ingest::origin::Origin;

use crate::{Input, Session};

impl Session {
    /// Adds an input below a command. One that is no text is added as it is.
    #[doc(hidden)]
    pub fn add_output(&mut self, name: &str, origin: Box<dyn Origin>, command: &str) {
        let mut text = format!("$ {command}\n");
        if decode(origin.as_ref(), &mut text).is_none() {
            return self.add_origin(name, origin);
        }
        self.inputs.push(Input { name: name.to_owned(), origin: Box::new(text.into_bytes()), is_named: false, has_added_command: true });
    }

    /// Whether the first line of an input is not the user's.
    #[doc(hidden)]
    pub fn has_added_command(&self, input: usize) -> bool {
        self.inputs.get(input).is_some_and(|input| input.has_added_command)
    }
}

fn decode(origin: &dyn Origin, text: &mut String) -> Option<()> {
    let mut bytes = vec![0; usize::try_from(origin.size()).ok()?];
    let mut filled = 0;
    while filled < bytes.len() {
        filled += origin.read_at(filled as u64, bytes.get_mut(filled..)?).ok().filter(|count| *count > 0)?;
    }
    Decoder::new(bytes.get(..HEAD).unwrap_or(&bytes)).ok()?.push(&bytes, text);
    Some(())
}
