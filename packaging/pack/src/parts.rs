//! Reads the files that the page is made of.

use std::path::Path;
use std::{fs, io};

use crate::embed::Embedded;
use crate::{gallery, style};

/// The scripts of `packaging/boot/` that follow the WebAssembly, in the order in which they run.
const BOOT_SCRIPTS: [&str; 7] = ["unpack", "boot", "export", "clipboard", "database", "large_texts", "keep"];

/// The script that wasm-bindgen writes, in Trunk's staging folder.
pub(crate) const GLUE: &str = "page.js";
/// The WebAssembly module, in the same folder.
pub(crate) const MODULE: &str = "page_bg.wasm";

/// Everything that goes into the page.
#[derive(Debug)]
pub(crate) struct Parts {
    /// `index.html` as Trunk staged it, with the `<!-- pack:… -->` markers and without the reload script.
    pub template: String,
    /// The reload script, if `trunk serve` added one.
    pub reloader: Option<String>,
    /// The styles of the loading screen, then those of the page.
    pub style: String,
    /// A copy of the start screen in each language.
    pub start_screens: String,
    /// The script that shows one of them until the page has started.
    pub early: String,
    /// The glue that wasm-bindgen wrote (a classic script).
    pub glue: String,
    /// The script that starts the page, and the functions that Rust calls.
    pub boot: String,
    /// The script that follows the glue in a worker.
    pub worker: String,
    /// The additional script of the installable page.
    pub install: String,
    /// The notice that this script shows when there is a new version.
    pub notice: String,
    /// The page's code.
    pub wasm: Embedded,
    /// The module that unpacks that code, unless it is gzip.
    pub unxz: Option<Embedded>,
    /// The practice clusters.
    pub gallery: Embedded,
}

impl Parts {
    /// Reads the parts from the project and from Trunk's staging folder.
    pub(crate) fn read(project: &Path, staging: &Path, compress: bool) -> io::Result<Self> {
        let (template, reloader) = split_reloader(&text(&staging.join("index.html"))?);
        let boot = BOOT_SCRIPTS.iter().map(|name| text(&project.join(format!("packaging/boot/{name}.js"))));
        Ok(Self {
            template,
            reloader,
            style: text(&project.join("packaging/boot/boot.css"))? + &style::bundle(&project.join("styles/main.css"))?,
            start_screens: text(&project.join("packaging/boot/start.html"))?,
            early: text(&project.join("packaging/boot/early.js"))? + &text(&project.join("packaging/boot/loading.js"))?,
            glue: text(&staging.join(GLUE))?,
            boot: boot.collect::<io::Result<_>>()?,
            worker: text(&project.join("packaging/boot/worker.js"))?,
            install: text(&project.join("packaging/site/install.js"))?,
            notice: text(&project.join("packaging/site/notice.html"))?,
            wasm: Embedded::new(&fs::read(staging.join(MODULE))?, compress)?,
            unxz: None,
            gallery: Embedded::new(gallery::join(&project.join("gallery"))?.as_bytes(), compress)?,
        })
    }
}

/// Separates Trunk's reload script from the staged page. `index.html` has no script element of its own.
fn split_reloader(html: &str) -> (String, Option<String>) {
    let found = html.split_once("<script>").and_then(|(before, rest)| Some((before, rest.split_once("</script>")?)));
    match found {
        Some((before, (script, after))) => (format!("{before}{after}"), Some(script.to_owned())),
        None => (html.to_owned(), None),
    }
}

/// Reads a text file. The error names the file.
pub(crate) fn text(path: &Path) -> io::Result<String> {
    fs::read_to_string(path).map_err(|error| io::Error::new(error.kind(), format!("{}: {error}", path.display())))
}

#[cfg(test)]
mod tests {
    use super::split_reloader;

    #[test]
    fn the_template_is_the_same_with_and_without_a_reload_script() {
        let template = "<body><noscript></noscript></body>".to_owned();
        assert_eq!(split_reloader(&template), (template.clone(), None));
        assert_eq!(split_reloader("<body><noscript></noscript><script>reload()</script></body>"), (template, Some("reload()".to_owned())));
    }
}
