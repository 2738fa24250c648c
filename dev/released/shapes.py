"""The Rust macros that the generated statements use. Each compiles only if an item has a certain shape."""

MACROS = """\
#![allow(warnings)]

/// Both paths name the same type.
macro_rules! same {
    ($one:ty, $other:ty) => {
        let _: fn($one) -> $other = |value| value;
    };
}

/// The type has these traits.
macro_rules! implements {
    ($this:ty: $($traits:tt)+) => {{
        fn f<X: $($traits)+>() {}
        f::<$this>();
    }};
}

/// A struct or a variant can be written with exactly these fields or, after `..`, with defaults for any others.
macro_rules! literal {
    ($this:ty = $path:path { $($name:tt: $field:ty),* }) => {
        let _ = || -> $this { $path { $($name: any::<$field>()),* } };
    };
    ($this:ty = $path:path { $($name:tt: $field:ty),* }, ..) => {
        let _ = || -> $this { $path { $($name: any::<$field>(),)* ..Default::default() } };
    };
}

/// A struct has this public field.
macro_rules! field {
    ($this:ty, $name:tt: $field:ty) => {
        let _ = |value: &$this| -> *const $field { &raw const value.$name };
    };
}

/// An enum has these variants without fields.
macro_rules! units {
    ($this:ty: $($variant:ident),*) => {
        $(let _: $this = <$this>::$variant;)*
    };
}

/// A match with these variants covers an enum.
macro_rules! exhaustive {
    ($this:ty = $path:path: $($variant:ident)|*) => {{
        use $path as Enum;
        let _ = |value: &$this| match value { $(Enum::$variant { .. })|* => () };
    }};
}

/// Stands for a value of any type.
fn any<T>() -> T {
    unreachable!("the checks are never run")
}
"""
