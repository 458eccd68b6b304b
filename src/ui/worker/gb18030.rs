//! Decodes GB18030 with the browser's `TextDecoder`, so that the page needs no tables of its own.

use porthole_read::ingest::decode::Gb18030;
use web_sys::{TextDecodeOptions, TextDecoder};

struct BrowserDecoder(Option<TextDecoder>);

/// Creates a streaming decoder.
pub(crate) fn decoder() -> Box<dyn Gb18030> {
    Box::new(BrowserDecoder(TextDecoder::new_with_label("gb18030").ok()))
}

impl Gb18030 for BrowserDecoder {
    fn push(&mut self, bytes: &[u8], last: bool, out: &mut String) {
        let options = TextDecodeOptions::new();
        options.set_stream(!last);
        // Invalid bytes become replacement characters; only a decoder created with `fatal` can fail.
        let text = self.0.as_ref().and_then(|it| it.decode_with_u8_array_and_options(bytes, &options).ok());
        out.push_str(&text.unwrap_or_default());
    }
}
