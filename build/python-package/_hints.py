"""Gives Python programs the library's check of props. complete.py puts this module into the package.

Python refuses a missing, misspelled or mistyped argument before the library sees it, one at a time. The library lists all mistakes at once, and
writes a declaration that works.
"""

import functools
import inspect
import keyword
import re

from jsii.errors import JSIIError

DECLARATION = re.compile(r"^import \{.*^\}\);$", re.MULTILINE | re.DOTALL)
IMPORT = re.compile(r"import \{ (.*) \} from '(.*)';")
TOKEN = re.compile(r"""'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"| ?/\*.*?\*/|\w+: |\.[a-z]\w*|new |const |\w+|\{ ?| ?\}|.""")
WORDS = {"new ": "", "const ": "", ";": "", "true": "True", "false": "False"}

# The forms of an object: the last argument of a call, and a nested struct.
KEYWORDS, STRUCT = "keywords", "struct"


def python_name(name):
    snake_case = re.sub(r"(?<=[a-z0-9])([A-Z])", r"_\1", name).lower()
    return f"{snake_case}_" if keyword.iskeyword(snake_case) else snake_case


def translate_token(token, brackets):
    """`brackets` has the open brackets and objects, and is updated."""
    if token.strip() == "{":
        brackets.append(KEYWORDS if brackets[-1] == "(" else STRUCT)
        return "" if brackets[-1] == KEYWORDS else "{"
    if token.strip() == "}":
        return "" if brackets.pop() == KEYWORDS else "}"
    if token in ("(", "["):
        brackets.append(token)
    elif token in (")", "]"):
        brackets.pop()
    elif token.endswith(": "):
        name = python_name(token[:-2])
        return f"{name}=" if brackets[-1] == KEYWORDS else f"'{name}': "
    elif token.startswith("."):
        return "." + python_name(token[1:])
    return WORDS.get(token, token)


def is_comment(token):
    return token.lstrip().startswith("/*")


def translate_line(line, brackets):
    imported = IMPORT.fullmatch(line)
    if imported:
        return f"from {imported[2].replace('-', '_')} import {imported[1]}"
    tokens = TOKEN.findall(line.strip())
    comments = [f"# {token.strip(' /*')}" for token in tokens if is_comment(token)]
    code = "".join(translate_token(token, brackets) for token in tokens if not is_comment(token))
    indent = "    " if line.startswith(" ") else ""
    return indent + "  ".join(filter(None, [code.strip(), *comments]))


def in_python(message):
    """Translates the declaration at the end of a message. It has only calls, objects, lists and constants."""

    def translate(declaration):
        brackets = []
        return "\n".join(translate_line(line, brackets) for line in declaration[0].splitlines())

    return DECLARATION.sub(translate, message)


def with_hints(function, explain):
    """`explain` takes the arguments of a call that Python has refused, and returns the library's error or None."""

    @functools.wraps(function)
    def call(receiver, /, *args, **props):
        try:
            return function(receiver, *args, **props)
        except RuntimeError as error:  # from the library
            if not DECLARATION.search(str(error)):
                raise
            raise RuntimeError(in_python(str(error))) from None
        except TypeError as error:
            _, *parameters = (each.name for each in inspect.signature(function).parameters.values() if each.kind == each.POSITIONAL_OR_KEYWORD)
            leading = [*args, *(props.pop(name, None) for name in parameters[len(args) :])]
            try:
                message = explain(leading, props)
            except (JSIIError, TypeError):  # jsii can't pass the value, so Python's own error stays
                message = None
            if message is None:
                raise
            raise TypeError(in_python(message)) from error

    return call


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
    """Wraps the constructors and methods of the package. `item_types` has the props that are lists of structs, by struct."""
    error_of = package["UntypedCall"].error_of

    def wrap_calls(type_name, owner):
        def wrap(function, method):
            return with_hints(function, lambda args, props: error_of(type_name, args, props, method))

        for name, member in list(vars(owner).items()):
            if name == "__init__":
                setattr(owner, name, wrap(member, None))
            elif isinstance(member, classmethod):
                setattr(owner, name, classmethod(wrap(member.__func__, member.__jsii_name__)))
            elif inspect.isfunction(member) and hasattr(member, "__jsii_name__"):
                setattr(owner, name, wrap(member, member.__jsii_name__))

    for type_name, props in item_types.items():
        struct = package[type_name]
        struct.__init__ = with_struct_items(struct.__init__, {python_name(prop): package[item] for prop, item in props.items()})

    for type_name in set(package["__all__"]) - {"UntypedCall"}:
        # The objects of an interface are instances of its proxy.
        wrap_calls(type_name, package.get(f"_{type_name}Proxy") or package[type_name])
