//! The interactive diagram: handles pointers, the wheel, keys and focus.

use gloo_timers::callback::Timeout;
use porthole_base::text;
use porthole_export::edge_purposes::line_at;
use porthole_export::picture::chain::places;
use porthole_export::picture::locate::{Located, locate};
use porthole_export::svg::decimal::tenths;
use porthole_export::svg::labels::label;
use porthole_export::svg::shapes::hatch;
use porthole_layout::geometry::Point;
use porthole_model::part::PartId;
use web_sys::{Element, HtmlCanvasElement};
use yew::prelude::*;

use crate::ui::diagram::ViewProps;
use crate::ui::diagram::camera::Camera;
use crate::ui::diagram::entrance::{first_camera, first_part, is_large};
use crate::ui::diagram::focus::{element, focus, focus_element, selected_group};
use crate::ui::diagram::follow::{use_camera, use_failed_in_view, use_located_in_view};
use crate::ui::diagram::glide::{GLIDING, transform, use_glide, use_stable};
use crate::ui::diagram::keys::Keys;
use crate::ui::diagram::legend::Legend;
use crate::ui::diagram::minimap::minimap;
use crate::ui::diagram::mirror::mirror;
use crate::ui::diagram::nodes::nodes;
use crate::ui::diagram::open_button::open_button;
use crate::ui::diagram::overlay::{PointerTarget, beyond_marks, chain, fault_names, lane_names, tooltip, tooltip_place};
use crate::ui::diagram::picture::Picture;
use crate::ui::diagram::pixels::Pixels;
use crate::ui::diagram::pointer::Pointers;
use crate::ui::diagram::raster::part_at;
use crate::ui::diagram::toolbar::{Move, toolbar};
use crate::ui::diagram::viewport::{pixel, px, window_of};
use crate::ui::inspector::line::selection_of;
use crate::ui::widgets::focus::is_focus_lost;
use crate::ui::widgets::resize::ResizeListener;
use crate::ui::widgets::scroll::page_scrolls;

const ZOOM_STEP: f32 = 1.25;
/// The camera position is reported after it has been still for this long.
const SETTLE_MS: u32 = 300;

#[component]
pub(crate) fn View(props: &ViewProps) -> Html {
    let ViewProps { scene, lang, selected, objects, look, on_look, emphasis, theme: _, on_select, on_enter, on_open } = props;
    let size = scene.size;
    let large = is_large(scene);
    // Memoise what does not depend on the camera: a large scene has hundreds of thousands of squares.
    let located = *use_memo((scene.clone(), selected.clone(), objects.clone()), |(scene, selected, objects)| {
        selected.as_ref().and_then(|id| locate(scene, id, objects))
    });
    let lifted = use_memo((scene.clone(), emphasis.clone()), |(scene, emphasis)| emphasis.lifted(scene));
    let chained = use_memo((scene.clone(), emphasis.clone()), |(scene, emphasis)| places(scene, &emphasis.steps));
    let hovered = use_state(|| None::<(PointerTarget, Point)>);
    let canvas = use_node_ref();
    let (camera, set_camera) = use_camera(scene);
    let active = use_state(|| first_part(scene));
    // The part on which Enter was pressed last. If that opens a chip, the focus follows it into the next scene.
    let entered = use_mut_ref(|| None::<PartId>);
    let clicked = use_mut_ref(|| None::<PartId>);
    let pointers = use_mut_ref(Pointers::default);
    // The camera after the latest event. Several events can arrive between two renders.
    let latest = use_mut_ref(|| None::<Camera>);

    let (glide_start, glide) = use_glide();
    let settle_timer = use_mut_ref(|| None::<Timeout>);
    let reported = use_mut_ref(|| *look);
    let set = {
        let (latest, scene, on_look) = (latest.clone(), scene.clone(), on_look.clone());
        Callback::from(move |next: Camera| {
            *latest.borrow_mut() = Some(next);
            set_camera.emit(next);
            let look = (next != first_camera(&scene, next.window)).then_some(next.look());
            let (on_look, reported) = (on_look.clone(), reported.clone());
            // Debounced, because browsers rate-limit changes to the URL.
            *settle_timer.borrow_mut() = Some(Timeout::new(SETTLE_MS, move || {
                if reported.replace(look) != look {
                    on_look.emit(look);
                }
            }));
        })
    };
    {
        let (set, latest) = (set.clone(), latest.clone());
        use_effect_with(*look, move |look| {
            let before = *latest.borrow();
            if let (Some(look), Some(before)) = (*look, before)
                && before.look() != look
            {
                set.emit(Camera::of_look(size, before.window, look));
            }
        });
    }
    {
        let (canvas, set, latest, active, look) = (canvas.clone(), set.clone(), latest.clone(), active.clone(), *look);
        let (entered, selected) = (entered.clone(), selected.clone());
        use_effect_with(scene.clone(), move |scene| {
            let scene = scene.clone();
            // A new scene starts with its own initial camera.
            latest.take();
            if let Some(id) = entered.take().filter(|id| matches!(id, PartId::Group { .. }) || is_focus_lost()) {
                focus(scene.parts.iter().position(|it| it.id == id).unwrap_or_else(|| first_part(&scene)));
            } else if let Some(group) = selected_group(&scene, selected.as_ref()).filter(|_| is_focus_lost()) {
                // Folding or unfolding the selected group replaces the scene, and with it the focused element.
                active.set(group);
                focus_element(if large { canvas.cast::<Element>() } else { element(group) });
            } else if scene.parts.get(*active).is_none_or(|it| !it.focusable) {
                active.set(first_part(&scene));
            }
            let element = canvas.cast::<Element>();
            let measure = move || {
                let Some(window) = canvas.cast::<Element>().map(|it| window_of(&it)).filter(|it| it.w > 0.0) else { return };
                let before = *latest.borrow();
                set.emit(match (before, look) {
                    (Some(it), _) if it != first_camera(&scene, it.window) => Camera { window, ..it }.panned(size, 0.0, 0.0),
                    (None, Some(look)) => Camera::of_look(size, window, look),
                    _ => first_camera(&scene, window),
                });
            };
            let listener = ResizeListener::new(element, measure);
            move || drop(listener)
        });
    }
    use_located_in_view(scene, located, &latest, &set);
    use_failed_in_view(scene, emphasis.failed.as_ref(), &latest, &set);

    let on_open = on_open.as_ref().map(|on_open| {
        let (entered, selected) = (entered.clone(), selected.clone());
        on_open.reform(move |_: MouseEvent| drop(entered.replace(selected.clone())))
    });
    let on_move = {
        let (latest, set, scene) = (latest.clone(), set.clone(), scene.clone());
        Callback::from(move |which: Move| {
            let Some(now) = *latest.borrow() else { return };
            let middle = Point { x: now.window.w / 2.0, y: now.window.h / 2.0 };
            set.emit(match which {
                Move::In => now.zoomed(size, middle, ZOOM_STEP),
                Move::Out => now.zoomed(size, middle, 1.0 / ZOOM_STEP),
                Move::Fit if scene.is_fitted() => first_camera(&scene, now.window),
                Move::Fit => Camera::fit(size, now.window),
            });
        })
    };
    let onwheel = {
        let (canvas, latest, set, glide, scene) = (canvas.clone(), latest.clone(), set.clone(), glide.clone(), scene.clone());
        Callback::from(move |event: WheelEvent| {
            let (Some(now), Some(canvas)) = (*latest.borrow(), canvas.cast::<Element>()) else { return };
            // If the page scrolls, the wheel zooms only with Ctrl, which is also how browsers report a pinch.
            if !event.ctrl_key() && page_scrolls() {
                return;
            }
            event.prevent_default();
            // Pixels per unit for each `deltaMode`: pixel, line and page.
            let unit = [1.0, 16.0, 400.0].get(event.delta_mode() as usize).copied().unwrap_or(1.0);
            let factor = (-px(event.delta_y()) * unit * 0.0016).clamp(-0.5, 0.5).exp();
            glide.emit(now);
            // A map that is as wide as the window and higher scrolls like a page.
            if !event.ctrl_key() && scene.is_fitted() && size.h * now.window.w / size.w > now.window.h + 1.0 {
                let top = (now.corner.y + px(event.delta_y()) * unit / now.scale).min(size.h - now.window.h / now.scale).max(0.0);
                return set.emit(Camera { corner: Point { y: top, ..now.corner }, ..now });
            }
            set.emit(now.zoomed(size, pixel(&canvas, &event), factor));
        })
    };
    let look_up = {
        let (latest, scene, hovered) = (latest.clone(), scene.clone(), hovered.clone());
        move |at: Point, is_touch: bool| {
            let Some(now) = *latest.borrow() else { return };
            let point = now.to_scene(at);
            let on = part_at(&scene, point);
            let free = on.and_then(|(part, _)| scene.parts.get(part)).is_none_or(|it| it.is_ground());
            let under = line_at(&scene, point, 6.0 / now.scale).filter(|_| free).map(PointerTarget::Line);
            let part = on.map(|(part, cell)| Located { part, cell });
            // A tap opens the inspector, which says all that the tooltip of a card would.
            let card = part
                .filter(|it| !large && !free && !is_touch && it.cell.is_none() && scene.parts.get(it.part).is_some_and(|it| it.focusable));
            let under = under.or(part.filter(|it| large || it.cell.is_some()).or(card).map(PointerTarget::Part));
            if under != hovered.map(|(it, _)| it) {
                let place = card.and_then(|it| it.rect(&scene)).map_or(at, |rect| tooltip_place(rect, now));
                hovered.set(under.map(|it| (it, place)));
            }
        }
    };
    let onpointerdown = {
        let (canvas, pointers, look_up) = (canvas.clone(), pointers.clone(), look_up.clone());
        Callback::from(move |event: PointerEvent| {
            if let Some(canvas) = canvas.cast::<Element>().filter(|_| event.button() == 0) {
                let at = pixel(&canvas, &event);
                // Touch has no hover, so a press shows the tooltip.
                look_up(at, event.pointer_type() == "touch");
                pointers.borrow_mut().press(event.pointer_id(), at);
            }
        })
    };
    let onpointermove = {
        let (canvas, pointers, latest, set) = (canvas.clone(), pointers.clone(), latest.clone(), set.clone());
        Callback::from(move |event: PointerEvent| {
            let (Some(now), Some(canvas)) = (*latest.borrow(), canvas.cast::<Element>()) else { return };
            // If the page scrolls, one finger scrolls it and two fingers move the diagram.
            if event.pointer_type() == "touch" && !pointers.borrow().several() && page_scrolls() {
                return;
            }
            let at = pixel(&canvas, &event);
            look_up(at, event.pointer_type() == "touch");
            let moved = pointers.borrow_mut().moved(event.pointer_id(), at, now, size);
            if let Some(next) = moved {
                // Capture lets the drag continue outside the diagram. It fails only if the pointer is gone.
                let _ = canvas.set_pointer_capture(event.pointer_id());
                glide.emit(now);
                set.emit(next);
            }
        })
    };
    let onpointerup = {
        let pointers = pointers.clone();
        Callback::from(move |event: PointerEvent| pointers.borrow_mut().release(event.pointer_id()))
    };
    let select = {
        let (scene, on_select, on_enter) = (scene.clone(), on_select.clone(), on_enter.clone());
        let (canvas, latest) = (canvas.clone(), latest.clone());
        Callback::from(move |(index, event): (Option<usize>, MouseEvent)| {
            if pointers.borrow().dragged() {
                return;
            }
            // The first click can change the scene, so a double click opens the part that was under that.
            if event.detail() == 2
                && let Some(first) = clicked.take()
            {
                return on_enter.emit(first);
            }
            let point = canvas.cast::<Element>().zip(*latest.borrow()).map(|(canvas, now)| now.to_scene(pixel(&canvas, &event)));
            let is_free = index.and_then(|at| scene.parts.get(at)).is_none_or(|it| it.is_ground());
            let arrow = point.filter(|_| is_free).and_then(|point| scene.edges.get(line_at(&scene, point, 6.0)?));
            if let Some(arrow) = arrow {
                clicked.take();
                return on_select.emit(Some(selection_of(arrow)));
            }
            let under = point.filter(|_| large || index.is_some()).and_then(|point| part_at(&scene, point));
            let part = index.or(under.map(|(part, _)| part));
            let cell = under.filter(|(at, _)| Some(*at) == part).and_then(|(_, cell)| cell);
            clicked.replace(part.and_then(|part| scene.parts.get(part)).map(|part| part.id.clone()));
            on_select.emit(part.and_then(|part| Located { part, cell }.id(&scene)));
        })
    };
    // Moves the keyboard position to a part and brings the part into view.
    let go = {
        let (active, latest, set, scene) = (active.clone(), latest.clone(), set.clone(), scene.clone());
        Callback::from(move |next: usize| {
            if !large {
                return focus(next);
            }
            active.set(next);
            let before = *latest.borrow();
            if let (Some(part), Some(before)) = (scene.parts.get(next), before) {
                set.emit(before.showing(size, part.rect));
            }
        })
    };
    let keys = Keys {
        scene: scene.clone(),
        active: *active,
        entered,
        go: go.clone(),
        on_move: on_move.clone(),
        on_select: on_select.clone(),
        on_enter: on_enter.clone(),
    };
    let onkeydown = Callback::from(move |event: KeyboardEvent| keys.press(&event));
    let on_focus = {
        let (active, scene, latest, set, hovered) = (active.clone(), scene.clone(), latest.clone(), set.clone(), hovered.clone());
        Callback::from(move |index: usize| {
            active.set(index);
            let before = *latest.borrow();
            // Pan for keyboard focus only, so that a clicked part does not move under the pointer.
            let by_key = element(index).is_some_and(|it| it.matches(":focus-visible").unwrap_or(false));
            if let (Some(part), Some(before), true) = (scene.parts.get(index), before, by_key) {
                let next = before.showing_if_cut(size, part.rect);
                set.emit(next);
                hovered.set(Some((PointerTarget::Part(Located { part: index, cell: None }), tooltip_place(part.rect, next))));
            }
        })
    };
    {
        let (canvas, scene, emphasis, lifted, lang) = (canvas.clone(), scene.clone(), emphasis.clone(), lifted.clone(), *lang);
        let pointed = hovered.and_then(|(it, _)| if let PointerTarget::Part(it) = it { Some(it) } else { None });
        let rings = [located, Some(Located { part: *active, cell: None }), pointed];
        // Repaint the canvas after every render.
        use_effect(move || {
            if let (true, Some(camera), Some(element)) = (large, camera, canvas.cast::<HtmlCanvasElement>()) {
                let rings = rings.map(|ring| ring.and_then(|it| it.rect(&scene)));
                let pixels = Pixels { scene: &scene, camera, emphasis: &emphasis, lifted: &lifted, rings, lang };
                // Without a canvas, the accessible tree and the table still work.
                let _ = pixels.paint(&element);
            }
        });
    }
    let name = text!(
        "Cluster diagram. Use the arrow keys to move, Space for details and Enter to open.",
        "集群图。方向键移动，空格键查看说明，回车键进入下一层。"
    );
    let onpointerleave = {
        let hovered = hovered.clone();
        // Lifting a finger also fires `pointerleave`, but the tooltip must stay.
        Callback::from(move |event: PointerEvent| {
            if event.pointer_type() != "touch" {
                hovered.set(None);
            }
        })
    };
    let onfocusout = {
        let hovered = hovered.clone();
        Callback::from(move |_: FocusEvent| hovered.set(None))
    };
    {
        // A new scene has other parts.
        let hovered = hovered.clone();
        use_effect_with(scene.clone(), move |_| hovered.set(None));
    }
    let onclick = select.reform(|event: MouseEvent| (None, event));
    let (on_pick, on_focus) = (use_stable(select.reform(|(at, event)| (Some(at), event))), use_stable(on_focus));
    let pick = {
        let (go, on_select, scene) = (go.clone(), on_select.clone(), scene.clone());
        Callback::from(move |at: usize| {
            go.emit(at);
            on_select.emit(scene.parts.get(at).map(|it| it.id.clone()));
        })
    };
    let mirrored = use_memo((scene.clone(), *lang, *active, on_select.clone()), |(scene, lang, active, _)| {
        if large { mirror(scene, *lang, *active, &pick) } else { Html::default() }
    });
    let surface = if large {
        let announcement = scene.parts.get(*active).map_or_default(|part| label(scene, part, *lang));
        html! {
            <>
                <canvas key="pixels" ref={canvas} class="dg-canvas" role="application" data-view-box={camera.map(Camera::view_box)} tabindex="0" aria-label={name.get(*lang)} aria-describedby="dg-announcement"
                    {onwheel} {onpointerdown} {onpointermove} {onpointerleave} onpointerup={onpointerup.clone()} onpointercancel={onpointerup} {onkeydown} {onclick} />
                <p id="dg-announcement" class="sr-only" aria-live="polite">{ announcement }</p>
                { (*mirrored).clone() }
            </>
        }
    } else {
        let gliding = glide_start.zip(camera).filter(|(drawn, wanted)| drawn.window == wanted.window);
        let (camera, style) = (gliding.map(|it| it.0).or(camera), gliding.map(|(drawn, wanted)| transform(drawn, wanted)));
        let class = classes!("dg-canvas", "dg-words", gliding.map(|_| GLIDING));
        let line = hovered.and_then(|(it, _)| if let PointerTarget::Line(it) = it { Some(it) } else { None });
        let line = line.or_else(|| selected.as_ref().and_then(|id| scene.edges.iter().position(|edge| selection_of(edge) == *id)));
        let view_box = camera.map_or_else(|| format!("0 0 {} {}", tenths(size.w), tenths(size.h)), Camera::view_box);
        html! {
            <svg key="shapes" ref={canvas} {class} {style} viewBox={view_box} data-size={format!("{} {}", tenths(size.w), tenths(size.h))} preserveAspectRatio="xMidYMin meet" role="group" aria-label={name.get(*lang)}
                {onwheel} {onpointerdown} {onpointermove} {onpointerleave} onpointerup={onpointerup.clone()} onpointercancel={onpointerup} {onkeydown} {onclick} {onfocusout}>
                { nodes(hatch()) }
                <Picture scene={scene.clone()} lang={*lang} selected={located} emphasis={emphasis.clone()} active={*active} {line}
                    {on_pick} {on_focus} />
            </svg>
        }
    };
    let on_go = {
        let (latest, set) = (latest.clone(), set.clone());
        Callback::from(move |middle: Point| {
            if let Some(now) = *latest.borrow() {
                set.emit(now.around(size, middle));
            }
        })
    };
    html! {
        <div class={classes!("diagram", scene.is_fitted().then_some("is-fitted"))}>
            <div class="dg-window">
                // Keep a slot for each overlay. Yew matches children from the end, and would otherwise recreate the diagram
                // under the pointer.
                { surface }
                { shown(camera, |camera| lane_names(scene, camera, *lang)) }
                { shown(camera, |camera| chain(scene, &emphasis.steps, &chained, camera)) }
                { shown(camera.zip(located.and_then(|it| it.rect(scene))).zip(on_open), |((camera, card), onclick)| open_button(card, camera, *lang, onclick)) }
                // The tooltip of the selected part would cover its connections.
                { shown(hovered.filter(|(it, _)| large || located.is_none_or(|own| own.cell.is_some() || *it != PointerTarget::Part(own))), |(at, place)| tooltip(scene, at, place, *lang)) }
                { shown(camera, |camera| beyond_marks(scene, camera, *lang, &pick)) }
                { shown(camera, |camera| fault_names(scene, camera, *lang, &pick)) }
                { shown(camera, |camera| minimap(scene, camera, *lang, &on_go)) }
            </div>
            // The stage has the legend of a fitted diagram, which starts fully visible and needs buttons only after it has been moved.
            if !scene.is_fitted() {
                <div class="dg-bar"><Legend scene={scene.clone()} lang={*lang} />{ toolbar(*lang, &on_move) }</div>
            } else if look.is_some() {
                { toolbar(*lang, &on_move) }
            }
        </div>
    }
}

fn shown<T>(it: Option<T>, draw: impl FnOnce(T) -> Html) -> Html {
    it.map_or_default(draw)
}
