(ns dev.ariadne.checker.knossos.transitions
  "A cache of the state transitions that a search has requested. States are numbered from 0 as they are reached and are
  never enumerated, so a model may have any number of them. Each request counts as one step of the budget, even if it
  is cached. Not thread-safe; each search has its own table."
  (:require [dev.ariadne.checker.knossos.budget :as budget])
  (:import (java.util ArrayList HashMap)))

(set! *unchecked-math* :warn-on-boxed)

(definterface Transitions
  (^long next [^long state ^long kind])   ; -1 if it cannot happen there, or if the budget is spent
  (^long steps [])
  (stopped [])                            ; whether the budget was spent when another step was asked for
  (state [^long number]))

(definterface Steps
  (^long known [^long state ^long kind]))

(defn- place
  "Returns the position of a key in an open-addressing table whose length is a power of two. Keys are positive, and 0
  marks a free position."
  ^long [^longs keys ^long key]
  (let [mixed (* key -7046029254386353131)
        mask  (dec (alength keys))]
    (loop [at (bit-and (bit-xor mixed (unsigned-bit-shift-right mixed 32)) mask)]
      (let [found (aget keys at)]
        (if (or (zero? found) (= found key))
          at
          (recur (bit-and (inc at) mask)))))))

;; Invariant: keys[i] is a state and a kind of operation, where[i] the state it leads to, or -1. At most half is in use.
(deftype Table [step budget ^HashMap numbers ^ArrayList states
                ^:unsynchronized-mutable ^longs keys
                ^:unsynchronized-mutable ^ints where
                ^:unsynchronized-mutable ^long size
                ^:unsynchronized-mutable ^long steps
                ^:unsynchronized-mutable stopped]
  Transitions
  (steps [_] steps)
  (stopped [_] stopped)
  (next [this state kind]
    (cond
      stopped                      -1
      (budget/spent? budget steps) (do (set! stopped true) -1)
      :else                        (do (set! steps (inc steps))
                                       (.known this state kind))))
  (state [_ number]
    (.get states (int number)))

  Steps
  (known [_ state kind]
    (let [key (inc (bit-or (bit-shift-left state 32) kind))
          at  (place keys key)]
      (if (= key (aget keys at))
        (long (aget where at))
        (let [after  (step (.get states (int state)) kind)
              number (long (cond
                             (nil? after)  -1
                             :else         (if-some [known (.get numbers after)]
                                             known
                                             (let [fresh (.size states)]
                                               (.add states after)
                                               (.put numbers after fresh)
                                               fresh))))]
          (when (= (* 2 size) (alength keys))
            (let [old-keys  keys
                  old-where where
                  longer    (long-array (* 4 size))
                  there     (int-array (* 4 size))]
              (dotimes [i (alength old-keys)]
                (let [old (aget old-keys i)]
                  (when-not (zero? old)
                    (let [to (place longer old)]
                      (aset longer to old)
                      (aset there to (aget old-where i))))))
              (set! keys longer)
              (set! where there)))
          (let [at (place keys key)]
            (aset keys at key)
            (aset where at (int number)))
          (set! size (inc size))
          number)))))

(defn transitions
  "Returns an empty table for an object that starts in initial. (step state kind) must return the next state, or nil if
  the operation is impossible. Kinds are numbered from 0."
  [step initial budget]
  (let [states  (doto (ArrayList.) (.add initial))
        numbers (doto (HashMap.) (.put initial 0))]
    (Table. step budget numbers states (long-array 64) (int-array 64) 0 0 false)))
