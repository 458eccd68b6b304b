//! Inserts the parts into the template, with a content security policy that allows exactly these parts.

use std::io;

use crate::parts::Parts;
use crate::policy::{Variant, policy};
use crate::script;

/// Fills the template's markers and returns the page.
pub(crate) fn assemble(parts: &Parts, variant: Variant) -> io::Result<String> {
    if parts.style.to_ascii_lowercase().contains("</style") {
        return Err(io::Error::other("a style sheet contains </style"));
    }
    let early = script::escape(&parts.early);
    let glue = script::escape(&parts.glue);
    let boot = script::escape(&parts.boot);
    let worker = script::escape(&parts.worker);
    let install = script::escape(&parts.install);
    // The worker's script needs no hash: as text/plain it does not run here, and the policy allows workers from blobs.
    let mut run: Vec<&str> = vec![&early, &glue, &boot];
    // The start screen comes before the megabytes of data, so that the browser can show it while it reads them.
    let mut scripts = format!("{}<script>{early}</script>\n", parts.start_screens);
    scripts.extend(parts.unxz.as_ref().map(|module| module.element("unxz")));
    scripts += &format!(
        "{}\n<script type=\"text/plain\" id=\"worker\">{worker}</script>\n{}\n<script id=\"glue\">{glue}</script>\n<script>{boot}</script>",
        parts.wasm.element("wasm"),
        parts.gallery.element("gallery"),
    );
    let mut style = format!("<style>{}</style>", parts.style);
    match variant {
        Variant::File => {}
        Variant::Site => {
            run.push(&install);
            scripts += &format!("\n{}<script>{install}</script>", parts.notice);
            style += "\n<link rel=\"manifest\" href=\"manifest.webmanifest\">";
        }
        Variant::Development => scripts += &format!("\n<script>{}</script>", parts.reloader.as_deref().unwrap_or_default()),
    }
    let csp = format!("<meta http-equiv=\"Content-Security-Policy\" content=\"{}\">", policy(&run, &parts.style, variant));
    let html = fill(&parts.template, "<!-- pack:csp -->", &csp)?;
    let html = fill(&html, "<!-- pack:style -->", &style)?;
    fill(&html, "<!-- pack:scripts -->", &scripts)
}

/// Replaces a marker, which must occur exactly once.
pub(crate) fn fill(text: &str, place: &str, content: &str) -> io::Result<String> {
    match text.matches(place).count() {
        1 => Ok(text.replace(place, content)),
        n => Err(io::Error::other(format!("{place} is there {n} times, expected once"))),
    }
}

#[cfg(test)]
mod tests {
    use super::{Parts, assemble};
    use crate::embed::Embedded;
    use crate::policy::{Variant, hash};

    fn parts() -> Parts {
        Parts {
            template: "<head>\n<!-- pack:csp -->\n<!-- pack:style -->\n</head>\n<!-- pack:scripts -->\n".to_owned(),
            reloader: Some("reload()".to_owned()),
            style: "a { color: red }\n".to_owned(),
            start_screens: "<template></template>".to_owned(),
            early: "show()".to_owned(),
            glue: "let wasm_bindgen = '</script>';".to_owned(),
            boot: "start()".to_owned(),
            worker: "work()".to_owned(),
            install: "install()".to_owned(),
            notice: "<p>a new version</p>".to_owned(),
            wasm: Embedded::new(b"\0asm", true).unwrap(),
            unxz: None,
            gallery: Embedded::new(b"clusters", true).unwrap(),
        }
    }

    /// The text between each `open` and the next `close`.
    fn contents<'a>(html: &'a str, open: &str, close: &str) -> Vec<&'a str> {
        html.split(open).skip(1).map(|it| it.split_once(close).unwrap().0).collect()
    }

    #[test]
    fn the_policy_names_the_hash_of_each_inline_part_as_it_appears_in_the_page() {
        for (variant, scripts) in [(Variant::File, 2), (Variant::Site, 3)] {
            let html = assemble(&parts(), variant).unwrap();
            let policy = contents(&html, "content=\"", "\"").concat();
            let mut inline = contents(&html, "<style>", "</style>");
            inline.extend(contents(&html, "<script id=\"glue\">", "</script>"));
            inline.extend(contents(&html, "<script>", "</script>"));
            assert_eq!(inline.len(), 2 + scripts);
            for text in &inline {
                assert!(policy.contains(&hash(text.as_bytes())), "{text} is not allowed by {policy}");
            }
            assert_eq!(policy.matches("sha256-").count(), inline.len());
        }
    }

    #[test]
    fn the_same_parts_give_the_same_page_and_every_place_is_filled() {
        let page = assemble(&parts(), Variant::File).unwrap();
        assert_eq!(page, assemble(&parts(), Variant::File).unwrap());
        assert!(!page.contains("pack:"));
    }

    #[test]
    fn the_one_file_has_nothing_of_the_site() {
        let (file, site) = (assemble(&parts(), Variant::File).unwrap(), assemble(&parts(), Variant::Site).unwrap());
        for part in ["install()", "a new version", "manifest"] {
            assert!(site.contains(part) && !file.contains(part), "{part}");
        }
    }

    #[test]
    fn only_the_development_page_has_the_reload_script() {
        for variant in [Variant::File, Variant::Site, Variant::Development] {
            assert_eq!(assemble(&parts(), variant).unwrap().contains("reload()"), variant == Variant::Development);
        }
    }

    #[test]
    fn a_template_without_a_place_is_an_error() {
        for place in ["<!-- pack:csp -->", "<!-- pack:style -->", "<!-- pack:scripts -->"] {
            let mut parts = parts();
            parts.template = parts.template.replace(place, "");
            assert!(assemble(&parts, Variant::File).unwrap_err().to_string().contains(place));
        }
    }

    #[test]
    fn a_style_with_an_end_tag_is_an_error() {
        let mut parts = parts();
        parts.style = "a::after { content: '</STYLE>' }".to_owned();
        assert!(assemble(&parts, Variant::File).is_err());
    }
}
