(ns dev.ariadne.checker.knossos.budget
  "The budget of a search, in model steps. Any thread may lower the bound of a running search. The search checks the
  bound before every step, so no polling is needed and the loser of a competition stops immediately."
  (:import (clojure.lang Atom)))

(set! *unchecked-math* :warn-on-boxed)

(deftype Bound [^long steps cause])

(defn budget
  "Returns a budget of the given number of steps."
  [^long steps]
  (atom (Bound. steps (str "more than " steps " steps"))))

(defn lower!
  "Lowers the bound to at most the given number of steps, for the given cause."
  [budget ^long steps cause]
  (swap! budget (fn [^Bound bound] (if (< steps (.-steps bound)) (Bound. steps cause) bound))))

(defn stop!
  "Ends the search before its next step."
  [budget cause]
  (lower! budget -1 cause))

(defn spent?
  "Returns true if a search that has taken this many steps must stop."
  [^Atom budget ^long steps]
  (or (<= (.-steps ^Bound (.deref budget)) steps)
      (.isInterrupted (Thread/currentThread))))

(defn cause
  "Returns the reason why a search stopped."
  [^Atom budget]
  (if (.isInterrupted (Thread/currentThread))
    "interrupted"
    (.-cause ^Bound (.deref budget))))
