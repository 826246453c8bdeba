package care

import (
	"context"
	"errors"
	"maps"
	"slices"

	"xiangyi/protocol"
)

// JoinRefusals combines the results of independent checks. A failure that is no refusal is returned alone, so that it
// is never recorded as one.
func JoinRefusals(errs ...error) error {
	for _, err := range errs {
		if _, refused := protocol.AsRefusal(err); err != nil && !refused {
			return err
		}
	}
	return errors.Join(errs...)
}

// Refusals lists the refusals in an error, in the order in which they were joined.
func Refusals(err error) (out []*protocol.Refusal) {
	switch e := err.(type) {
	case *protocol.Refusal:
		return append(out, e)
	case interface{ Unwrap() []error }:
		for _, part := range e.Unwrap() {
			out = append(out, Refusals(part)...)
		}
	case interface{ Unwrap() error }:
		return Refusals(e.Unwrap())
	}
	return out
}

// InField prefixes the field of each refusal in err, for an input that is part of a larger form.
func InField(prefix string, err error) error {
	for _, no := range Refusals(err) {
		if no.Field != "" {
			no.Field = prefix + no.Field
		}
	}
	return err
}

// FormErrors lists what is wrong with the fields of a refused form, once a field: the values that cannot be read and,
// for an action with ListsErrors, what a rehearsal without them is refused for.
func (e *Engine) FormErrors(
	ctx context.Context, who protocol.Actor, a *Action, form map[string][]string,
) (out []*protocol.Refusal, _ error) {
	form = maps.Clone(form)
	input, err := a.FromForm(form)
	for ; err != nil; input, err = a.FromForm(form) {
		no, refused := protocol.AsRefusal(err)
		if !refused {
			return out, err
		}
		if form[no.Field] == nil {
			return out, nil
		}
		out = append(out, no)
		delete(form, no.Field)
	}
	if !a.ListsErrors {
		return out, nil
	}
	results, err := e.Rehearse(ctx, []Request{{Actor: who, Name: a.Name, Input: input}})
	if err != nil {
		return out, err
	}
	for _, no := range Refusals(results[0]) {
		if !slices.ContainsFunc(out, func(o *protocol.Refusal) bool { return o.Field == no.Field }) {
			out = append(out, no)
		}
	}
	return out, nil
}

// AlreadyDone is the code of a refusal to repeat what the person has achieved, as after Back or in a second tab. Pages
// show it as a success.
const AlreadyDone protocol.Code = "already-done"
