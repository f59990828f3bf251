"""Gives Python programs the library's errors. complete.py puts this module into the package.

Python refuses a missing, misspelled or mistyped argument before the library sees it, one at a time. The library lists all mistakes at once, and
writes a declaration that works. It writes its code in Python itself: see src/core/guarantees/python.ts.
"""

import functools
import inspect
import keyword
import os
import re
import types

import cdk8s
from jsii.errors import JSIIError

# While this variable is set, jsii sends Python's stack with each call, in which the library finds the user's line.
SEND_STACK = "JSII_HOST_STACK_TRACES"
SYNTHESIS = {cdk8s.App: ["synth", "synth_yaml"], cdk8s.Chart: ["to_json"], cdk8s.Testing: ["synth"]}


def python_name(name):
    snake_case = re.sub(r"(?<=[a-z0-9])([A-Z])", r"_\1", name).lower()
    return f"{snake_case}_" if keyword.iskeyword(snake_case) else snake_case


def show_as_mistake(error, message):
    """Removes the stack of JavaScript and the frames so far. A bare `raise` adds none for its own function."""
    error.args = (message,)
    error.__cause__ = error.__traceback__ = None


def explain_type_error(function, explain, args, props):
    _, *parameters = (each.name for each in inspect.signature(function).parameters.values() if each.kind == each.POSITIONAL_OR_KEYWORD)
    leading = [*args, *(props.pop(name, None) for name in parameters[len(args) :])]
    try:
        return explain(leading, props)
    except (JSIIError, TypeError):  # jsii can't pass the value, so Python's own error stays
        return None


def with_hints(function, explain=None):
    """`explain` takes the arguments of a call that Python has refused, and returns the library's error or None."""

    @functools.wraps(function)
    def call(receiver, /, *args, **props):
        sets_variable = SEND_STACK not in os.environ
        if sets_variable:
            os.environ[SEND_STACK] = "1"
        try:
            return function(receiver, *args, **props)
        except RuntimeError as error:
            if "\n  fix: " in str(error):  # only a user's mistake has one
                show_as_mistake(error, str(error).removeprefix("Error: "))
            raise
        except TypeError as error:
            message = explain and explain_type_error(function, explain, args, props)
            if message:
                show_as_mistake(error, message)
            raise
        finally:
            if sets_variable:
                os.environ.pop(SEND_STACK, None)

    return call


def wrap_member(owner, name, explain=None):
    member = vars(owner)[name]
    if isinstance(member, classmethod):
        setattr(owner, name, classmethod(with_hints(member.__func__, explain)))
    elif isinstance(member, property):
        setattr(owner, name, member.getter(with_hints(member.fget)))
    else:
        setattr(owner, name, with_hints(member, explain))


def with_struct_items(initializer, item_classes):
    """Turns the dicts in lists into their structs. jsii would drop each key that it doesn't know, also one in snake case."""

    def to_struct(item_class, item):
        return item_class(**{python_name(key): value for key, value in item.items()}) if isinstance(item, dict) else item

    @functools.wraps(initializer)
    def initialize(struct, /, **props):
        for name, item_class in item_classes.items():
            if isinstance(props.get(name), (list, tuple)):
                props[name] = [to_struct(item_class, item) for item in props[name]]
        initializer(struct, **props)

    return initialize


def add_hints(package, item_types):
    """Wraps the members of the package, and the synthesis of cdk8s. `item_types` has the props that are lists of structs, by struct."""
    error_of = package["UntypedCall"].error_of

    def wrap_calls(type_name, owner):
        for name, member in list(vars(owner).items()):
            method = getattr(getattr(member, "fget", member), "__jsii_name__", None)
            if name == "__init__" or (method and isinstance(member, (classmethod, property, types.FunctionType))):
                wrap_member(owner, name, functools.partial(error_of, type_name, method=method))

    for owner, names in SYNTHESIS.items():
        for name in names:
            wrap_member(owner, name)

    for type_name, props in item_types.items():
        struct = package[type_name]
        struct.__init__ = with_struct_items(struct.__init__, {python_name(prop): package[item] for prop, item in props.items()})

    for type_name in set(package["__all__"]) - {"UntypedCall"}:
        # The objects of an interface are instances of its proxy.
        wrap_calls(type_name, package.get(f"_{type_name}Proxy") or package[type_name])
