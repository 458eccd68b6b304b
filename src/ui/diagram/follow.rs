//! Hooks that hold the camera, and move it to the selected part or to a simulated failure.

use std::cell::RefCell;
use std::rc::Rc;

use porthole_base::kind::Kind;
use porthole_export::picture::locate::{Located, locate};
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use yew::prelude::*;

use crate::ui::diagram::camera::Camera;
use crate::ui::diagram::entrance::first_camera;
use crate::ui::diagram::focus::element;
use crate::ui::diagram::sheet::Sheet;
use crate::ui::widgets::scroll::scroll_above_inspector;

/// Pans to the selected part if it is off screen, and scrolls it out from under the inspector.
#[hook]
pub(crate) fn use_located_in_view(scene: &Sheet, located: Option<Located>, latest: &Rc<RefCell<Option<Camera>>>, set: &Callback<Camera>) {
    let (scene, latest, set) = (scene.clone(), latest.clone(), set.clone());
    use_effect_with(located, move |located| {
        let rect = located.and_then(|it| it.rect(&scene));
        let before = *latest.borrow();
        if let (Some(rect), Some(before)) = (rect, before)
            && !before.sees(rect)
        {
            set.emit(before.showing(scene.size, rect));
        }
        if let Some(part) = located.and_then(|it| element(it.part)) {
            scroll_above_inspector(&part);
        }
    });
}

/// Moves the camera to the object that fails in a what-if.
#[hook]
pub(crate) fn use_failed_in_view(scene: &Sheet, failed: Option<&ObjectRef>, latest: &Rc<RefCell<Option<Camera>>>, set: &Callback<Camera>) {
    let (scene, latest, set) = (scene.clone(), latest.clone(), set.clone());
    use_effect_with(failed.cloned(), move |failed| {
        let part = |id: &ObjectRef| if id.kind == Kind::Node { PartId::Node(id.name.clone()) } else { PartId::Pod(id.clone()) };
        let rect = failed.as_ref().and_then(|id| locate(&scene, &part(id), &[])?.rect(&scene));
        let before = *latest.borrow();
        if let (Some(rect), Some(before), false) = (rect, before, scene.is_fitted()) {
            // A part that does not fit is shown from its top edge.
            set.emit(Camera::start(scene.size, before.window, Some(rect)).showing(scene.size, rect));
        }
    });
}

/// The camera, and the callback that moves it. A new scene has its first camera at once, so that no frame shows it with that of the old one.
#[hook]
pub(super) fn use_camera(scene: &Sheet) -> (Option<Camera>, Callback<Camera>) {
    let stored = use_state(|| None::<(Sheet, Camera)>);
    let camera = stored.as_ref().map(|(of, camera)| if of == scene { *camera } else { first_camera(scene, camera.window) });
    let (setter, scene) = (stored.setter(), scene.clone());
    (camera, Callback::from(move |next| setter.set(Some((scene.clone(), next)))))
}
