package care

import (
	"errors"
	"reflect"
	"slices"

	"xiangyi/protocol"
)

// Owned is implemented by the Kind.Record of a kind that says whose its records are. A record without owners belongs to
// its patient's home, or else to the whole county.
type Owned interface {
	BelongsTo(id ID) Owner
}

// Owner names the organisations that a record belongs to. Staff reach it through any one. Empty fields name none.
type Owner struct {
	Place  ID             // an organisation
	Site   protocol.Site  // the organisation that runs this station
	Author ID             // their employer, if Site is the county and Place is empty
	Staff  ID             // their employer
	With   []protocol.Ref // the owners of these records

	// Public lets all staff read a record about no patient, as they do the catalogues.
	Public bool
	// InCare lets staff of any place change the record in the course of a patient's care, as a booking takes a slot.
	// The portal's actions of purpose ForOperations stay limited to the owners.
	InCare bool
}

// With is the Owner of a record that belongs with others.
func With(records ...protocol.Ref) Owner { return Owner{With: records} }

// WholeCounty stands for the owner of what belongs to no township or station.
var WholeCounty = OrganisationKind.Ref(ID(protocol.County))

// ownedTypes has the record types of the kinds that declare owners.
type ownedTypes map[protocol.Kind]reflect.Type

func ownedTypesOf(roster []Service) ownedTypes {
	kinds := BaseKinds()
	for i := range roster {
		kinds = append(kinds, roster[i].Kinds...)
	}
	types := ownedTypes{KindStaff: reflect.TypeFor[StaffMember](), KindResident: reflect.TypeFor[Person]()}
	for i := range kinds {
		t := reflect.TypeOf(kinds[i].Record)
		if t != nil && reflect.PointerTo(t).Implements(reflect.TypeFor[Owned]()) {
			types[kinds[i].Kind] = t
		}
	}
	return types
}

// isReferenceData reports whether a record is about no patient and serves everybody: catalogues, staff and schedules.
func isReferenceData(h *protocol.Head) bool {
	if h.Subject != "" {
		return false
	}
	purpose := registeredPurpose(h.Ref.Kind)
	published := h.Class == protocol.ClassPublic || slices.Contains(h.Scopes, protocol.CatalogueScope)
	bookkeeping := h.Ref.Kind == protocol.KindFollow || h.Ref.Kind == protocol.KindLevel // any view may ask after a migration
	return published || bookkeeping || purpose == ForIdentity || purpose == ForBooking
}

// ownersOf gives what a record declares, and the organisations that this comes to.
func (types ownedTypes) ownersOf(r protocol.Reader, h *protocol.Head) (declared Owner, _ []ID, _ error) {
	t := types[h.Ref.Kind]
	if t == nil {
		return declared, nil, nil
	}
	record := reflect.New(t).Interface().(Owned)
	if err := h.Decode(record); err != nil {
		return declared, nil, err
	}
	declared = record.BelongsTo(h.Ref.ID)
	with := append(declared.With, OrganisationKind.Ref(declared.Place), StaffKind.Ref(declared.Staff))
	if declared.Site == protocol.County {
		if declared.Place == "" {
			with = append(with, StaffKind.Ref(declared.Author))
		}
	} else if declared.Site.Valid() {
		station, _, err := OrganisationAt(r, declared.Site)
		if err != nil {
			return declared, nil, err
		}
		with = append(with, OrganisationKind.Ref(station))
	}
	owners, err := types.ownersOfRecords(r, with...)
	return declared, owners, err
}

func (types ownedTypes) ownersOfRecords(r protocol.Reader, refs ...protocol.Ref) (owners []ID, _ error) {
	for _, ref := range refs {
		if ref.ID == "" {
			continue
		}
		if ref.Kind == KindOrganisation {
			owners = append(owners, ref.ID)
			continue
		}
		rec, err := r.Get(ref)
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return nil, err
		}
		_, more, err := types.ownersOf(r, rec.Head())
		if err != nil {
			return nil, err
		}
		owners = append(owners, more...)
	}
	return owners, nil
}

// defaultOwners are those of a record that declares none. person is empty if it is about nobody.
func (types ownedTypes) defaultOwners(r protocol.Reader, person ID) ([]ID, error) {
	owners, err := types.ownersOfRecords(r, ResidentKind.Ref(person), StaffKind.Ref(person))
	if len(owners) == 0 {
		return []ID{WholeCounty.ID}, err
	}
	return owners, err
}
